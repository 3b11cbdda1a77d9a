package io.mobula.examples.chat;

import java.util.List;

/** Stands in for a language model, so that the example needs no download. It keeps nothing between calls. */
record Model(int version) {
    String answer(List<Conversation.Turn> before, String question) {
        String first = before.isEmpty() ? question : before.getFirst().question();
        return "Model %d answers turn %d, and remembers \"%s\"".formatted(version, before.size() + 1, first);
    }
}
