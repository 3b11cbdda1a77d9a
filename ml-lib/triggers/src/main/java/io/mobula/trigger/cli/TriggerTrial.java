package io.mobula.trigger.cli;

import io.mobula.api.Mobula;
import io.mobula.api.Secrets;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.ShellWords;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.cli.Console;
import io.mobula.run.cli.DateArguments;
import io.mobula.run.log.Registration;
import io.mobula.run.log.RunStore;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.TriggerStatus;
import io.mobula.trigger.Triggers;
import io.mobula.trigger.exec.ChangedFiles;
import io.mobula.trigger.exec.TimeText;
import io.mobula.trigger.files.ListedFile;
import io.mobula.trigger.files.Listing;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.TriggerStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The action {@code mobula triggers test}, which shows what a trigger or a cron expression would see. */
record TriggerTrial(Console console, Optional<String> from) {
    private static final int MOST_ROWS = 10;

    void times(Trigger trigger) {
        Instant now = Instant.now();
        Instant after = from.map(date -> DateArguments.date("--from", date)
                        .atStartOfDay(trigger.zone())
                        .toInstant()
                        .minusMillis(1))
                .orElse(now);
        new TriggerReports(console, now).times(trigger.timesAfter(after, MOST_ROWS), trigger.zone());
    }

    void stored(Mobula mobula, String name) {
        TriggerStatus status = Triggers.on(mobula).status(name);
        if (from.isPresent() && status.trigger().timesAfter(Instant.EPOCH, 2).size() < 2)
            throw new IllegalArgumentException(
                    "--from is only for schedules, and trigger " + status.name() + " is none");
        RunClient client = RunClient.of(mobula);
        switch (new TriggerStore(client.journal()).require(name).definition().source()) {
            case Source.Times _ -> times(status.trigger());
            case Source.Once(Instant time) ->
                new TriggerReports(console, Instant.now())
                        .times(List.of(time), status.trigger().zone());
            case Source.NewFiles files -> files(files, mobula.secrets());
            case Source.Deadline deadline ->
                deadlines(Triggers.on(mobula).status(deadline.schedule()).trigger(), deadline.within());
            case Source.RunEnds ends -> runs(ends, client);
            case Source.Stale stale -> new AssetTrial(console, mobula).stale(stale);
            case Source.Changed changed -> new AssetTrial(console, mobula).changed(name, changed);
            case Source.Webhook(String secret) ->
                webhook(name + projectQuery(client), secret, exampleBody(status, client));
        }
        if (!status.problem().isEmpty()) console.print("Problem: " + status.problem() + ".");
    }

    private void deadlines(Trigger schedule, Duration within) {
        Instant now = Instant.now();
        List<Instant> times = schedule.timesAfter(now, MOST_ROWS).stream()
                .map(time -> time.plus(within))
                .toList();
        console.print("The deadlines of the next runs of " + schedule.name() + ":");
        new TriggerReports(console, now).times(times, schedule.zone());
    }

    private void files(Source.NewFiles source, Secrets secrets) {
        Listing listing;
        try {
            listing = ChangedFiles.list(source, secrets);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
        List<ListedFile> files = listing.files();
        listing.problem().ifPresent(problem -> console.print(problem + "."));
        console.print("Matching files, as this machine sees them: " + files.size()
                + ". Only new and changed ones start a run.");
        if (files.isEmpty()) return;
        console.table(
                List.of("NEWEST FILES", "CHANGED"),
                files.stream()
                        .sorted(Comparator.comparingLong(ListedFile::changedMillis)
                                .reversed())
                        .limit(MOST_ROWS)
                        .map(file -> List.of(
                                file.address(),
                                TimeText.of(Instant.ofEpochMilli(file.changedMillis()), ZoneOffset.UTC)))
                        .toList());
    }

    private void runs(Source.RunEnds source, RunClient client) {
        List<RunStore.Stored> all = client.store().listOf(source.workflow());
        long matching = all.stream()
                .filter(run -> source.ends().contains(run.summary().state()))
                .count();
        console.print("Runs of workflow %s: %d. Those that have ended in a way that fires this trigger: %d."
                .formatted(source.workflow(), all.size(), matching));
    }

    private static String exampleBody(TriggerStatus status, RunClient client) {
        return new RegisteredWorkflows(client)
                .find(status.workflow())
                .filter(workflow -> workflow.takesInput() && status.inputJson().isEmpty())
                .map(Registration::exampleInput)
                .orElse("{\"id\": 1}");
    }

    private static String projectQuery(RunClient client) {
        ProjectName project = client.storage().project();
        return project.isDefault() ? "" : "?project=" + project;
    }

    private void webhook(String address, String secret, String body) {
        """
        These commands send a signed request; the same body counts only once. Set API to the
        address of the dashboard, such as http://127.0.0.1:7465, and SECRET to the value of the
        secret %s. If that begins with whsec_, sign with a library for Standard Webhooks instead.

          body=%s
          signature=$(printf %%s "$body" | openssl dgst -sha256 -hmac "$SECRET" -r | cut -d' ' -f1)
          curl "$API/api/v1/webhooks/%s" -H "X-Hub-Signature-256: sha256=$signature" --json "$body"
        """.formatted(secret, ShellWords.quote(body), address).lines().forEach(console::print);
    }
}
