package shop;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.TaskContext;
import java.util.List;

/** Forecasts tomorrow's sales as the mean of the last days. */
public class Forecast {
    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            List<Integer> sales = List.of(40, 44, 42);
            ObjectRef<Double> mean = mobula.submit(
                    () -> sales.stream().mapToInt(n -> n).average().orElseThrow());
            ObjectRef<String> report = mobula.submit(() ->
                    mean.get() + " sales, computed on " + TaskContext.current().node());
            IO.println(report.get());
        }
    }
}
