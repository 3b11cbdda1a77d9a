package shop;

import io.mobula.api.Mobula;
import jakarta.annotation.PreDestroy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** Joins the example for Spring Boot, with routes for the cases that the example does not show. */
@RestController
class Cases {
    private final Mobula mobula;
    private final Invoices invoices;
    private volatile Runnable lastWork = () -> {};

    Cases(Mobula mobula, Invoices invoices) {
        this.mobula = mobula;
        this.invoices = invoices;
    }

    @GetMapping("/same-code")
    boolean sameCode() {
        return describeCode().equals(mobula.submit(Cases::describeCode).get());
    }

    private static String describeCode() {
        LoggerFactory.getLogger(Cases.class).warn("A task can log");
        ClassLoader classes = Thread.currentThread().getContextClassLoader();
        return JsonMapper.shared().version() + " " + (classes.getResource("META-INF/maven/shop/shop/pom.xml") != null);
    }

    /** Leaves a task that ends when the file "gate" exists, and a workflow for the shutdown. */
    @PostMapping("/last-work")
    void leaveWork() {
        String gate = Path.of("gate").toAbsolutePath().toString();
        var items = mobula.submit(() -> {
            while (!Files.exists(Path.of(gate))) Thread.sleep(20);
            return 3;
        });
        lastWork = () -> IO.println("At the end: " + invoices.write(items.get()));
    }

    @PreDestroy
    void finish() {
        lastWork.run();
    }
}
