package shop;

import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Quotes {
    record Quote(long cents, String node) {}

    private final Mobula mobula;
    private final Prices prices;

    Quotes(Mobula mobula, Prices prices) {
        this.mobula = mobula;
        this.prices = prices;
    }

    @GetMapping("/quotes/{items}")
    Quote quote(@PathVariable int items) {
        Prices prices = this.prices; // the task captures this bean, and not the whole controller
        return mobula.submit(() -> new Quote(prices.of(items), node())).get();
    }

    private static String node() {
        return TaskContext.current().node();
    }
}
