package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Restorable;
import io.mobula.api.Task;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.CodeException;
import io.mobula.api.error.ErrorCode;
import java.util.List;
import jdk.jshell.JShell;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contract in one JVM with a cluster's semantics: tasks in a second class loader, everything encoded. */
@Tag("slow")
class StrictTest extends MobulaContract {
    private static int assigned = 1;

    @Override
    ConnectOptions options() {
        return ConnectOptions.strict();
    }

    /** On a cluster the task would read the node's copy of the static field. */
    @Test
    void aBodyThatReadsAnAssignableStaticIsRefused() {
        assigned = 2;
        var failure = assertThrows(CaptureException.class, () -> mobula().submit(() -> assigned));
        assertEquals(ErrorCode.CAPTURE_STATIC_STATE, failure.code());
        assertTrue(failure.getMessage().contains("assigned"), failure.getMessage());
        assertThrows(CaptureException.class, () -> mobula().map(List.of(1), n -> n + assigned));
    }

    /** The thread that ends a result may still be registering it while its user submits a task and releases the ref. */
    @Test
    void aHoldThatArrivesAfterTheReleaseLastsForAnOpenTask() {
        var ref = (CellRef<Integer>) mobula().put(1);
        ref.addUse();
        ref.release();
        var refs = ref.runtime().process().refs();
        refs.escape(ref.cell);
        assertEquals(ref.cell, refs.own(ref.cell.key()));
        ref.endUse();
        assertEquals(null, refs.own(ref.cell.key()));
    }

    static final class Hoard implements Restorable<byte[]> {
        private byte[] kept = new byte[0];

        int keep(int bytes) {
            kept = new byte[bytes];
            return bytes;
        }

        @Override
        public byte[] snapshot() {
            return kept;
        }

        @Override
        public void restore(byte[] state) {
            kept = state;
        }
    }

    @Test
    void aStateMayBeLargerThanAnEntryOfTheControlLog() {
        ActorHandle<Hoard> hoard = mobula().start(Hoard::new);
        assertEquals(2 << 20, hoard.call(h -> h.keep(2 << 20)).get());
    }

    @Test
    void tasksHaveClassesOfTheirOwn() {
        assertTrue(mobula().submit(() -> StrictTest.class.getClassLoader().toString())
                .get()
                .contains("strict"));
    }

    @Test
    void sessionOfAJshellRunsItsSnippetsWithTheirVariables() {
        try (JShell shell = JShell.builder().executionEngine("local").build()) {
            shell.addToClasspath(System.getProperty("java.class.path"));
            shell.eval("import io.mobula.api.*;");
            shell.eval("int factor = 3;");
            shell.eval("record Scaled(int n) { Scaled next() { return new Scaled(n * factor); } }");
            shell.eval(
                    "Object run() { try (var m = Mobula.connect(ConnectOptions.strict())) { return m.submit(() -> new Scaled(2).next()).get(); } }");
            var result = shell.eval("run()").getFirst();
            assertEquals("Scaled[n=6]", result.value(), result::toString);
        }
    }

    @Test
    void codeTypedIntoJshellIsRefusedByASessionOutsideOfIt() {
        String key = StrictTest.class.getName() + ".typed";
        try (JShell shell = JShell.builder().executionEngine("local").build()) {
            shell.addToClasspath(System.getProperty("java.class.path"));
            shell.eval("System.getProperties().put(\"%s\", (io.mobula.api.Task<Integer>) () -> 1);".formatted(key));
            var typed = (Task<?>) System.getProperties().get(key);
            var refusal = assertThrows(CodeException.class, () -> mobula().submit(typed));
            assertEquals(ErrorCode.CLASS_NOT_SHIPPED, refusal.code());
            assertTrue(refusal.getMessage().contains("java -cp CLASS_PATH Program.java"), refusal.getMessage());
        } finally {
            System.getProperties().remove(key);
        }
    }
}
