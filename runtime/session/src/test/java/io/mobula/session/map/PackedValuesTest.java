package io.mobula.session.map;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackedValuesTest {
    private static final List<Object> KINDS = Arrays.asList(1, 1L, -0.0, 1f, "1", null);

    @Test
    void eachValueKeepsItsClassWhereverAnotherClassBegins() {
        for (Object first : KINDS)
            for (Object last : KINDS)
                for (int count = 0; count < 40; count++) {
                    var plain = new ArrayList<>(Collections.nCopies(count, first));
                    plain.add(last);
                    var values = new PackedValues();
                    values.addAll(plain);

                    assertEquals(plain, new PackedValues(values.pack()));
                    assertEquals(plain.subList(count / 2, count + 1), values.slice(count / 2, count + 1));
                }
    }
}
