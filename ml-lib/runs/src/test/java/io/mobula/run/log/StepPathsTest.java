package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StepPathsTest {
    @ParameterizedTest
    @CsvSource({
        "fit,fit,true",
        "fit,fit[2]/train,true",
        "fit,fit~2/train,true",
        "fit,fit!undo,true",
        "fit,fit#2,true",
        "fit/train,fit#2[7]/train#3,true",
        "fit,fitted,false",
        "fit[1],fit[12],false",
        "fit#2,fit#20,false",
        "fit#2,fit,false",
        "train,fit/train,false"
    })
    void aNamedStepSelectsItsPartsAndNoStepWithALongerName(String step, String path, boolean isSelected) {
        assertEquals(isSelected, StepPaths.selects(step, path));
    }

    @ParameterizedTest
    @CsvSource({
        "if/then/load,if,then/load",
        "fit!finally/close,fit,finally/close",
        "fit/inner/a,fit/inner,a",
        "other/a,'',other/a",
        "fit,'',fit"
    })
    void aStepIsDrawnInTheNearestStepAroundIt(String path, String parent, String title) {
        Set<String> drawn = Set.of("if", "fit", "fit/inner");
        assertEquals(List.of(parent, title), List.of(StepPaths.parent(path, drawn), StepPaths.title(path, drawn)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a/b", "a[1]", "a#2", "a~2", "a!b", "a\tb", "a\nb"})
    void aNameThatCouldBeTakenForAnotherPathIsRefused(String name) {
        assertThrows(IllegalArgumentException.class, () -> StepPaths.checkName(name));
    }
}
