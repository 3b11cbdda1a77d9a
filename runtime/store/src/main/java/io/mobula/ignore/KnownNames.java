package io.mobula.ignore;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names that Mobula knows without any list of the user. {@code docs/program-files.md} gives examples. */
final class KnownNames {
    /** These never travel. */
    static final PatternList TOOLS = PatternList.of("", words("""
            .git .hg .svn .venv .mobula __pycache__ *.pyc .mypy_cache .pytest_cache .ruff_cache .tox .nox
            .ipynb_checkpoints node_modules .idea .vscode .DS_Store"""));

    /** The keys and the data of a cluster whose folder is the project's folder. These never travel. */
    static final List<String> OF_CLUSTER = words("""
            /token /secrets.key /tls /nodes /logs /slurm /supervisor.json /supervisor.lock /hosts.json /hosts.address""");

    /** These need consent, even if Git tracks them. The exceptions are templates and certificates. */
    static final PatternList SECRETS = PatternList.of("", words("""
            .env .env.* .env-* .env_* *.env .envrc .envrc.* .flaskenv .secrets **/.dvc/config.local
            .netrc _netrc .git-credentials .pypirc .npmrc .pgpass .my.cnf .htpasswd .vault-token
            .aws/ .azure/ .docker/ .gnupg/ .kube/ .ssh/ .boto .s3cfg .databrickscfg kubeconfig kaggle.json *.tfstate
            credentials.json *-credentials.json *_credentials.json client_secret*.json token.json
            service-account*.json service_account*.json secrets.json secrets.toml secrets.yaml secrets.yml
            id_rsa id_dsa id_ecdsa id_ecdsa_sk id_ed25519 id_ed25519_sk *.key *.pem *.p12 *.pfx *.ppk *.jks *.keystore
            !*.example !*.sample !*.template !*.dist !*example.env !*sample.env !*template.env
            !.env[-_]example !.env[-_]sample !.env[-_]template !.env[-_]dist
            !ca.pem !*cert.pem !*chain.pem !*public.pem"""), true);

    /** A folder with this file is a cache, which counts as ignored. Libraries also put it beside a user's models. */
    static final String CACHE_TAG = "CACHEDIR.TAG";

    /** The endings of the backups and swap files of Vim, Emacs, nano, Kate, sed and merge tools. */
    private static final Pattern OF_COPY =
            Pattern.compile("(?:\\.~\\d+)?~$|#$|\\.(?:sw[a-p]|kate-swp|bak|backup|old|orig|save)$");

    private KnownNames() {}

    private static List<String> words(String text) {
        return List.of(text.split("\\s+"));
    }

    /** The names of which this one may be an editor's copy. */
    static List<String> originalsOf(String name) {
        // Each file of a project comes here, so the search begins as late as it can.
        int start = Math.max(name.lastIndexOf('.'), 0);
        Matcher ending = OF_COPY.matcher(name);
        if (!ending.find(start) || ending.start() == 0) return List.of();
        String rest = name.substring(0, ending.start());
        // Swap files get a dot or a hash in front, but Vim adds no dot to a name that begins with one.
        return rest.matches("[.#].+") ? List.of(rest, rest.substring(1)) : List.of(rest);
    }
}
