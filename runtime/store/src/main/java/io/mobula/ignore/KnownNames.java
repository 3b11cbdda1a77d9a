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
            .env .env.* *.env .envrc .envrc.*
            .netrc _netrc .git-credentials .pypirc .npmrc .pgpass .my.cnf .htpasswd .vault-token
            .aws/ .azure/ .gnupg/ .kube/ .ssh/ .boto .s3cfg .databrickscfg kubeconfig kaggle.json *.tfstate
            credentials.json *-credentials.json *_credentials.json client_secret*.json token.json
            service-account*.json service_account*.json secrets.json secrets.toml secrets.yaml secrets.yml
            id_rsa id_dsa id_ecdsa id_ecdsa_sk id_ed25519 id_ed25519_sk *.key *.pem *.p12 *.pfx *.ppk *.jks *.keystore
            !*.example !*.sample !*.template !*.dist !*example.env !*sample.env !*template.env
            !ca.pem !*cert.pem !*chain.pem !*public.pem"""), true);

    /** A folder with this file is a cache, which counts as ignored. Libraries also put it beside a user's models. */
    static final String CACHE_TAG = "CACHEDIR.TAG";

    /** The backups and swap files of Vim, Emacs, nano, Kate, sed and merge tools. Each group is the original's name. */
    private static final Pattern COPY = Pattern.compile(
            "(.+?)(?:\\.~\\d+)?~|#(.+)#|\\.(.+)\\.(?:sw[a-p]|kate-swp)|(.+)\\.(?:bak|backup|old|orig|save(?:\\.\\d+)?)");

    private KnownNames() {}

    private static List<String> words(String text) {
        return List.of(text.split("\\s+"));
    }

    /** The names of which this one may be an editor's copy. */
    static List<String> originalsOf(String name) {
        Matcher copy = COPY.matcher(name);
        if (!copy.matches()) return List.of();
        // Vim adds no second dot to a name that begins with one.
        if (copy.group(3) != null) return List.of(copy.group(3), "." + copy.group(3));
        return List.of(copy.group(copy.group(1) != null ? 1 : copy.group(2) != null ? 2 : 4));
    }
}
