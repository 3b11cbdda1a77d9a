package io.mobula.workflow.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.workflow.library.CapturedFolder.Summary;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CapturedFolderTest {
    @Test
    void aSummaryKeepsItsReleasedText() {
        var summary = new Summary("#0a1b", 1_772_319_600_000L, List.of(".", ".csv"));
        assertEquals("#0a1b 1772319600000 . .csv", summary.text());
        assertEquals(Optional.of(summary), Summary.parse("#0a1b 1772319600000 . .csv"));
        assertEquals(Optional.empty(), Summary.parse("#0a1b"));
    }
}
