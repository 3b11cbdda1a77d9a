package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.error.CodeException;
import io.mobula.api.error.ErrorCode;
import org.junit.jupiter.api.Test;

class RetriedCallsTest {
    private static void callWithOtherVersionOf(String type) {
        RetriedCalls.get(() -> {
            throw new CodeException(ErrorCode.CLASS_NOT_SHIPPED, "Class " + type + " has other fields here", null);
        });
    }

    @Test
    void onlyOtherVersionsOfTheLibrarysOwnClassesAreBlamedOnTheRelease() {
        var own = assertThrows(ServeException.class, () -> callWithOtherVersionOf(Facts.class.getName()));
        assertEquals(ServeException.Code.OTHER_RELEASE, own.code());
        assertThrows(CodeException.class, () -> callWithOtherVersionOf("com.example.Model"));
    }
}
