package io.mobula.xgboost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeviceChoiceTest {
    private static Map<String, List<String>> device(String name) {
        return Map.of("device", List.of(name));
    }

    @Test
    void theGivenGpuIsUsedUnlessTheCpuIsAskedFor() {
        assertEquals(device("cuda:1"), DeviceChoice.apply(Map.of(), List.of(1), _ -> true));
        assertEquals(device("cuda:1"), DeviceChoice.apply(device("cuda"), List.of(1), _ -> true));
        assertEquals(device("cpu"), DeviceChoice.apply(device("cpu"), List.of(1), _ -> true));
        assertEquals(Map.of(), DeviceChoice.apply(Map.of(), List.of(), _ -> true));
    }

    @Test
    void aBuildWithoutCudaUsesTheCpuUnlessCudaIsAskedFor() {
        assertEquals(device("cpu"), DeviceChoice.apply(device("cpu"), List.of(1), _ -> false));
        assertEquals(Map.of(), DeviceChoice.apply(Map.of(), List.of(1), _ -> false));
        String message = assertThrows(
                        BoostingException.class, () -> DeviceChoice.apply(device("cuda"), List.of(1), _ -> false))
                .getMessage();
        assertTrue(message.contains("cannot use cuda:1"), message);
    }

    @Test
    void theDeviceOfOtherWorkIsRefused() {
        assertThrows(BoostingException.class, () -> DeviceChoice.apply(device("cuda:0"), List.of(1), _ -> true));
    }
}
