package io.mobula.bytecode;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Task;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.StaticState;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StaticStateTest {
    private static final String READS =
            ", a static that can be assigned: on a cluster every process has its own, as its class initialiser left"
                    + " it. Copy it to a local variable, and use that in the body [CAPTURE_STATIC_STATE]";

    @Test
    void refusesReadsOfAssignableStatics() {
        assertRefused("Lambda in Statics.reads line N reads Statics.mutable in line N" + READS, Statics.reads());
        assertRefused(
                "Lambda in Statics.readsThroughACall line N reads Statics.mutable in line N" + READS,
                Statics.readsThroughACall());
        assertRefused(
                "Lambda in Statics.readsInAnInnerLambda line N reads Statics.mutable in line N" + READS,
                Statics.readsInAnInnerLambda());
        assertRefused(
                "Lambda in Statics.readsInherited line N reads Child.inherited in line N" + READS,
                Statics.readsInherited());
    }

    @Test
    void refusesStaticsThatHoldRefs() {
        assertRefused(
                "Lambda in Statics.readsAHeldRef line N reads Statics.HELD in line N, a static that holds a session or"
                        + " a ref: on a cluster every process makes its own. Copy it to a local variable, and use that in"
                        + " the body [CAPTURE_STATIC_STATE]",
                Statics.readsAHeldRef());
    }

    @Test
    void refusesAssignments() {
        assertRefused(
                "Lambda in Statics.assigns line N assigns Statics.mutable in line N, a static: on a cluster only the"
                        + " process that runs the body sees the new value. Return the value instead"
                        + " [CAPTURE_STATIC_STATE]",
                Statics.assigns());
    }

    @Test
    void refusesReadsOfContentsThatTheProgramChanges() {
        assertUse("reads Statics.FILLED_BY_MAIN in line N, a static whose contents", Statics.readsAMapThatMainFills());
        assertUse("reads Statics.WEIGHTS in line N, a static whose contents", Statics.readsAnArrayThatMainChanges());
        assertUse("reads Statics.SETTINGS in line N, a static whose contents", Statics.readsProperties());
        assertUse("reads Statics.TEXT in line N, a static whose contents", Statics.readsAText());
    }

    @Test
    void refusesReadsOfContentsThatAStaticMethodOfTheJdkChanges() {
        assertUse("reads Statics.SIZES in line N, a static whose contents", Statics.readsAFilledArray());
        assertUse("reads Statics.NAMES in line N, a static whose contents", Statics.readsAListThatMainFills());
        assertUse("reads Statics.COPY in line N, a static whose contents", Statics.readsTheTargetOfACopy());
        assertPasses(Statics.readsTheSourceOfACopy());
    }

    @Test
    void followsAnInterfaceToItsOnlyImplementation() {
        assertUse("reads Statics.mutable in line N of Tree", Statics.readsThroughAnInterface());
        assertPasses(Statics.callsOneOfTwoImplementations());
    }

    @Test
    void refusesStaticsThatAnotherClassReads() {
        assertUse(
                "reads Elsewhere.width in line N of Elsewhere, a static that can be assigned",
                Statics.readsThroughAnotherClass());
    }

    @Test
    void refusesChangesThatTheProgramWouldNotSee() {
        assertUse("changes the contents of Statics.COUNT in line N", Statics.counts());
    }

    @Test
    void refusesASeededGenerator() {
        assertUse("draws from Statics.SEEDED in line N", Statics.draws());
    }

    /** Caches that only the body's own code fills, and constants. */
    @Test
    void passesCaches() {
        assertPasses(Statics.caches());
    }

    private static void assertUse(String expected, Serializable body) {
        CaptureException refused = assertThrows(CaptureException.class, () -> StaticState.refuse(Body.of(body)));
        String message = refused.getMessage().replaceAll("line \\d+", "line N");
        assertTrue(message.contains(expected), message);
    }

    @Test
    void looksIntoHeldBodies() {
        assertRefused(
                "Lambda in Statics.reads line N reads Statics.mutable in line N" + READS,
                Statics.around(Statics.reads()));
    }

    @Test
    void passesConstantsStaticsOfTheJdkAndWhatCompilersMakeUp() {
        assertPasses(Statics.constants());
        assertPasses(Statics.switches(TimeUnit.DAYS));
        assertPasses(Statics.local());
        assertPasses((Task<Integer>) "text"::length);
    }

    @Test
    void warnsOnceOfEachPlace() {
        List<String> warnings = new ArrayList<>();

        for (int i = 0; i < 3; i++) StaticState.warnOnce(Body.of(Statics.readsTwice()), warnings::add);

        assertEquals(1, warnings.size());
        assertTrue(warnings.getFirst().startsWith("Lambda in Statics.readsTwice line "), warnings.getFirst());
    }

    private static void assertRefused(String expected, Serializable body) {
        CaptureException refused = assertThrows(CaptureException.class, () -> StaticState.refuse(Body.of(body)));
        assertEquals(expected, refused.getMessage().replaceAll("line \\d+", "line N"));
        assertEquals(ErrorCode.CAPTURE_STATIC_STATE, refused.code());
    }

    private static void assertPasses(Serializable body) {
        assertDoesNotThrow(() -> StaticState.refuse(Body.of(body)));
        StaticState.warnOnce(Body.of(body), warning -> {
            throw new AssertionError(warning);
        });
    }
}
