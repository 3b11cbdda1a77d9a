package shop;

import io.mobula.api.Mobula;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Writes each invoice in a workflow. On a cluster, its run continues when the application stops. */
@RestController
class Invoices {
    private final Workflows workflows;
    private final Workflow<Integer, String> invoice;

    Invoices(Mobula mobula, Prices prices) {
        workflows = Workflows.on(mobula);
        invoice = Workflow.define("invoice", (w, items) -> {
            var cents = w.task("price", () -> prices.of(items.get()));
            return w.task("write", () -> "Please pay " + cents.get() + " cents");
        });
    }

    @PostMapping("/invoices/{items}")
    String write(@PathVariable int items) {
        return workflows.start(invoice, items).result();
    }
}
