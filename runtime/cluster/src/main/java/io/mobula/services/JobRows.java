package io.mobula.services;

import io.mobula.attach.message.NodeStatus.HomeDriver;
import io.mobula.core.control.ClusterView;
import io.mobula.report.Job;
import io.mobula.submit.message.SubmitAnswer.Listed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists a node's jobs for the command line. A submitted job whose driver has connected is listed once. */
final class JobRows {
    private JobRows() {}

    static List<Job> of(ClusterView.Node node, List<Listed> submitted, List<HomeDriver> drivers) {
        var rows = new ArrayList<Job>();
        Set<Long> children = new HashSet<>();
        for (Listed listed : submitted) {
            OptionalLong pid = listed.pid();
            pid.ifPresent(children::add);
            Optional<String> driver = drivers.stream()
                    .filter(each -> pid.equals(OptionalLong.of(each.pid())))
                    .map(each -> each.process().toString())
                    .findFirst();
            rows.add(listed.job().at(node.name(), node.address(), driver));
        }
        Set<String> known = rows.stream().flatMap(job -> job.driver().stream()).collect(Collectors.toSet());
        for (HomeDriver driver : drivers)
            if (!children.contains(driver.pid())
                    && !known.contains(driver.process().toString())) rows.add(attached(node, driver));
        return rows;
    }

    private static Job attached(ClusterView.Node home, HomeDriver driver) {
        return new Job(
                driver.process().toString(),
                driver.name(),
                driver.project().text(),
                Job.Kind.ATTACHED,
                Job.State.RUNNING,
                home.name(),
                home.address(),
                driver.since().toEpochMilli(),
                Optional.empty(),
                Optional.of(driver.process().toString()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
