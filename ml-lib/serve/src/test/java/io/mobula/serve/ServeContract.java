package io.mobula.serve;

import io.mobula.api.Mobula;
import org.junit.jupiter.api.Nested;

/** All end-to-end tests of serving. Each subclass runs them on another kind of session. */
abstract class ServeContract {
    abstract Mobula connect();

    void disconnect(Mobula session) {
        session.close();
    }

    @Nested
    class Requests extends RequestContract {
        @Override
        Mobula connect() {
            return ServeContract.this.connect();
        }

        @Override
        void disconnect(Mobula session) {
            ServeContract.this.disconnect(session);
        }
    }

    @Nested
    class Delivery extends DeliveryContract {
        @Override
        Mobula connect() {
            return ServeContract.this.connect();
        }

        @Override
        void disconnect(Mobula session) {
            ServeContract.this.disconnect(session);
        }
    }

    @Nested
    class Lifecycle extends LifecycleContract {
        @Override
        Mobula connect() {
            return ServeContract.this.connect();
        }

        @Override
        void disconnect(Mobula session) {
            ServeContract.this.disconnect(session);
        }
    }
}
