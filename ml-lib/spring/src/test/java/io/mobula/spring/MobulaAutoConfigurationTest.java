package io.mobula.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.SessionException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeansException;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;

class MobulaAutoConfigurationTest {
    /** Embedded tasks share the statics of the test. */
    private static final CountDownLatch MAY_FINISH = new CountDownLatch(1);

    @TempDir
    Path folder;

    @EnableAutoConfiguration
    static class Application {}

    static class Prices {
        int of(int items) {
            return 3 * items;
        }
    }

    private SpringApplicationBuilder application() {
        return new SpringApplicationBuilder(Application.class)
                .registerShutdownHook(false)
                .properties(Map.of("mobula.dir", folder.toString()));
    }

    private static Health health(ConfigurableApplicationContext context) {
        return context.getBean("mobulaHealthIndicator", HealthIndicator.class).health();
    }

    private static MobulaProperties bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("mobula", MobulaProperties.class);
    }

    @Test
    void theBeanRunsTasksAndIsHealthyUntilItsSessionEnds() {
        try (var context = application().run()) {
            Mobula mobula = context.getBean(Mobula.class);
            var prices = new Prices();
            assertEquals(6, mobula.submit(() -> prices.of(2)).get());
            assertEquals(
                    Health.up().withDetails(Map.of("nodes", 1, "draining", 0)).build(), health(context));

            mobula.close();
            assertEquals(
                    Health.down().withDetail("reason", "The session was closed").build(), health(context));
        }
    }

    @Test
    void thePropertiesBecomeTheOptionsOfTheSession() {
        MobulaProperties properties = bind(Map.of(
                "mobula.address", "a:1, b:2",
                "mobula.token", "secret",
                "mobula.project", "shop",
                "mobula.dir", "cluster",
                "mobula.log-to-driver", "off",
                "mobula.weight", "2",
                "mobula.quota", "0.5"));

        assertEquals(
                ConnectOptions.to("a:1,b:2")
                        .withToken("secret")
                        .withProject("shop")
                        .withDirectory(Path.of("cluster"))
                        .withTaskOutput(ConnectOptions.TaskOutput.LEFT_ON_NODES)
                        .withWeight(2)
                        .withQuota(0.5),
                properties.connectOptions());
        assertFalse(properties.toString().contains("secret"));
        assertEquals(
                ConnectOptions.Mode.STRICT,
                bind(Map.of("mobula.strict", "true")).connectOptions().mode());
        assertEquals(
                bind(Map.of()).connectOptions(),
                bind(Map.of("mobula.address", "", "mobula.token", "")).connectOptions());
    }

    @ParameterizedTest
    @CsvSource({
        "--mobula.adress=embedded, [mobula.adress] were left unbound",
        "--mobula.node.cpus=2, [mobula.node.cpus] were left unbound",
        "--mobula.quota=25, A quota of 25",
        "--mobula.shutdown-timeout=-1s, is negative"
    })
    void aWrongPropertyStopsTheStart(String argument, String reason) {
        SpringApplicationBuilder application = application();
        var failure = assertThrows(BeansException.class, () -> application.run(argument));

        String message = NestedExceptionUtils.getMostSpecificCause(failure).toString();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void onlyAMisspeltSystemPropertyIsRefused() {
        MobulaProperties.refuseMisspelt(
                Set.of("mobula.shutdown-timeout", "mobula.job.name", "mobula.dashboard.port", "adress"));

        Set<String> misspelt = Set.of("mobula.adress");
        var refusal = assertThrows(IllegalArgumentException.class, () -> MobulaProperties.refuseMisspelt(misspelt));
        assertEquals(
                "The system property mobula.adress is unknown. Did you mean mobula.address?", refusal.getMessage());
    }

    @Test
    void anApplicationMayBringItsOwnSessionAndTurnHealthOff() {
        try (Mobula own = Mobula.connect(ConnectOptions.embedded());
                var context = application()
                        .initializers(starting -> starting.getBeanFactory().registerSingleton("own", own))
                        .run("--management.health.mobula.enabled=false")) {
            assertSame(own, context.getBean(Mobula.class));
            assertFalse(context.containsBean("mobulaHealthIndicator"));
        }
    }

    @Test
    void aBodyMayNotCaptureAProxyOrTheContext() {
        try (var context = application().run()) {
            Mobula mobula = context.getBean(Mobula.class);
            for (Object bean : List.of(new ProxyFactory(new Prices()).getProxy(), context, context.getEnvironment())) {
                var refusal = assertThrows(CaptureException.class, () -> mobula.submit(() -> bean.toString()));
                assertTrue(refusal.getMessage().contains("Call the bean outside the body"), refusal::getMessage);
            }
        }
    }

    @Test
    void theShutdownWaitsForATask() throws InterruptedException {
        var context = application().run("--mobula.shutdown-timeout=1h");
        ObjectRef<String> task = context.getBean(Mobula.class).submit(() -> {
            MAY_FINISH.await();
            return "finished";
        });

        Thread closing = Thread.ofPlatform().start(context::close);
        while (closing.isAlive() && closing.getState() != Thread.State.TIMED_WAITING) Thread.onSpinWait();
        MAY_FINISH.countDown();
        closing.join();

        assertEquals("finished", task.get());
    }

    @Test
    void theShutdownCancelsATaskAfterTheTimeout() {
        var context = application().run("--mobula.shutdown-timeout=1ms");
        ObjectRef<Void> task = context.getBean(Mobula.class).submit(() -> new CountDownLatch(1).await());

        context.close();

        assertThrows(SessionException.class, task::get);
    }
}
