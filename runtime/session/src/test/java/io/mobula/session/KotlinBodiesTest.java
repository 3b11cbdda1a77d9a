package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Task;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import java.lang.invoke.MethodHandleInfo;
import kotlin.Metadata;
import org.junit.jupiter.api.Test;

/** Imitates the output of Kotlin's compiler; Lincheck brings the annotation. {@code ApplicationsIT} runs the compiler. */
class KotlinBodiesTest {
    @Metadata(k = 3)
    static final class Lambda implements Task<String> {
        final String left;
        final String right;

        Lambda(String left, String right) {
            this.left = left;
            this.right = right;
        }

        @Override
        public String call() {
            return left + right;
        }
    }

    @Metadata(k = 1)
    static final class Declared implements Task<String> {
        @Override
        public String call() {
            return "declared";
        }
    }

    @Test
    void theClassOfALambdaIsABodyThatHoldsItsCapturedValues() throws Throwable {
        Body sent = Body.of(new Lambda("a", "b"));
        Body received = Body.of(sent.code(), sent.captured(), getClass().getClassLoader());

        assertTrue(received.isLambda());
        assertEquals("a!b!", received.map(value -> value + "!").invoke());
    }

    @Test
    void aDeclaredClassIsNoBody() {
        assertFalse(Body.isBody(new Declared()));
    }

    @Test
    void aLambdaIsNamedAfterItsFunction() {
        var code = new BodyCode("shop/OrdersKt", "main$lambda$0$1", "()V", MethodHandleInfo.REF_invokeStatic);

        assertEquals("lambda in OrdersKt.main", code.taskName());
    }
}
