package io.mobula.secret;

import io.mobula.api.spi.ProjectName;
import io.mobula.call.Token;
import java.util.Optional;

/** Provides the token from which the key of the secrets is derived. */
public interface KeySource {
    /** The token; empty if none was made yet. */
    Optional<Token> find();

    Token findOrCreate();

    /** The token that this source had when its file held this text. */
    default Token earlier(String text) {
        return Token.of(text);
    }

    /** Tells the user what to do about a secret of another key, as a sentence without its full stop. */
    String remedy();

    /** The options that make {@code mobula secret} use these secrets, each after a space. */
    String options();

    /** The source on a cluster. Each project has its own key. */
    record ClusterToken(Token token, ProjectName project) implements KeySource {
        public ClusterToken(Token token) {
            this(token, ProjectName.DEFAULT);
        }

        @Override
        public Token earlier(String text) {
            return new ClusterToken(Token.of(text), project).findOrCreate();
        }

        @Override
        public Optional<Token> find() {
            return Optional.of(findOrCreate());
        }

        @Override
        public Token findOrCreate() {
            return project.isDefault() ? token : Token.of(token.derive("mobula secrets of " + project));
        }

        @Override
        public String remedy() {
            return "If the cluster's token was replaced, run `mobula secret rekey FILE` with the earlier token";
        }

        @Override
        public String options() {
            return project.isDefault() ? "" : " --project " + project;
        }
    }
}
