package shop;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** A bean that holds only data, so a task can get a copy of it. */
@Component
class Prices {
    private final long centsPerItem;

    Prices(@Value("${shop.cents-per-item}") long centsPerItem) {
        this.centsPerItem = centsPerItem;
    }

    long of(int items) {
        return items * centsPerItem;
    }
}
