package io.mobula.examples.chat;

import io.mobula.api.ActorsByKey;
import io.mobula.api.error.TaskFailedException;
import io.mobula.serve.Serve;
import io.mobula.serve.infer.BadRequest;
import java.util.List;

/** The routes of the service. Its replicas have no state, so any of them can take any request. */
record ChatService(ActorsByKey<Conversation> conversations) {
    record Message(String user, int turn, String text) {}

    record User(String user) {}

    static void deploy(Serve serve, ActorsByKey<Conversation> conversations) {
        serve.deployment("chat", ChatService.class)
                .maxOngoing(16) // the state is in the conversations, so this class is thread safe
                .replicas(2)
                .route("PUT /chat/{user}/{turn}", Message.class, ChatService::say)
                .route("GET /chat/{user}", User.class, ChatService::history)
                .deploy(() -> new ChatService(conversations));
    }

    Conversation.Turn say(Message message) {
        try {
            return conversations
                    .of(message.user())
                    .call(conversation -> conversation.say(message.turn(), message.text()))
                    .get();
        } catch (TaskFailedException failed) {
            throw failed.getCause() instanceof BadRequest refused ? refused : failed;
        }
    }

    List<Conversation.Turn> history(User user) {
        return conversations
                .of(user.user())
                .call(conversation -> conversation.from(1))
                .get();
    }
}
