package io.mobula.attach.message;

import io.mobula.api.spi.ProjectName;
import io.mobula.attach.message.NodeStatus.HomeDriver;
import io.mobula.attach.proto.BrokenPairsProto;
import io.mobula.attach.proto.NodeProto;
import io.mobula.attach.proto.ToDriverProto;
import io.mobula.attach.proto.WaitingTasksProto;
import io.mobula.control.codec.RecordCodec;
import io.mobula.core.message.Demand;
import io.mobula.core.place.BrokenPair;
import io.mobula.report.GpuUse;
import io.mobula.wire.CommonProtos;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts a node's status to Protobuf and back. */
final class StatusCodec {
    private StatusCodec() {}

    static ToDriverProto.Status encode(ToDriver.Status status) {
        NodeStatus.Figures figures = status.node().figures();
        var node = NodeProto.newBuilder()
                .setName(figures.name())
                .setRelease(status.node().release())
                .setKeepsLog(status.node().keepsLog())
                .addAllFaults(status.node().faults())
                .setProcess(CommonProtos.process(figures.process()))
                .setAddress(figures.address())
                .setUptimeMillis(figures.uptime().toMillis())
                .setCpusUsed(figures.cpus().used())
                .setCpusTotal(figures.cpus().total())
                .setTasksRunning(figures.tasks().running())
                .setTasksQueued(figures.tasks().queued())
                .setStoredBytes(figures.stored().bytes())
                .setStoreCapacityBytes(figures.stored().capacityBytes())
                .setObjects(figures.stored().objects())
                .setSpilledBytes(figures.stored().spilledBytes());
        status.node().gpus().forEach(gpu -> node.addGpus(encode(gpu)));
        figures.leaving().ifPresent(node::setLeaving);
        status.node().apiUrl().ifPresent(node::setApiUrl);
        status.node().certificateEnd().ifPresent(end -> node.setCertificateEndEpochMillis(end.toEpochMilli()));
        if (!status.node().brokenPairs().isEmpty())
            node.setBrokenPairs(encode(status.node().brokenPairs()));
        if (!status.node().waitingTasks().isEmpty())
            node.setWaitingTasks(encode(status.node().waitingTasks()));
        for (HomeDriver driver : status.node().drivers()) {
            node.addDrivers(NodeProto.DriverProto.newBuilder()
                    .setProcess(CommonProtos.process(driver.process()))
                    .setName(driver.name())
                    .setPid(driver.pid())
                    .setProject(driver.project().toField())
                    .setSinceEpochMillis(driver.since().toEpochMilli())
                    .addAllWaits(driver.waits()));
        }
        return ToDriverProto.Status.newBuilder()
                .setCluster(CommonProtos.id(status.cluster()))
                .setView(RecordCodec.view(status.view()))
                .setNode(node)
                .build();
    }

    static ToDriver.Status decode(ToDriverProto.Status proto) {
        NodeProto node = proto.getNode();
        var figures = new NodeStatus.Figures(
                node.getName(),
                CommonProtos.process(node.getProcess()),
                node.getAddress(),
                Duration.ofMillis(node.getUptimeMillis()),
                new NodeStatus.Cpus(node.getCpusUsed(), node.getCpusTotal()),
                new NodeStatus.Tasks(node.getTasksRunning(), node.getTasksQueued()),
                new NodeStatus.Stored(
                        node.getStoredBytes(), node.getStoreCapacityBytes(), node.getObjects(), node.getSpilledBytes()),
                node.getLeaving().isEmpty() ? Optional.empty() : Optional.of(node.getLeaving()));
        var drivers = node.getDriversList().stream()
                .map(driver -> new HomeDriver(
                        CommonProtos.process(driver.getProcess()),
                        driver.getName(),
                        driver.getPid(),
                        Instant.ofEpochMilli(driver.getSinceEpochMillis()),
                        driver.getWaitsList(),
                        ProjectName.fromField(driver.getProject())))
                .toList();
        Optional<Instant> end = node.hasCertificateEndEpochMillis()
                ? Optional.of(Instant.ofEpochMilli(node.getCertificateEndEpochMillis()))
                : Optional.empty();
        return new ToDriver.Status(
                CommonProtos.id(proto.getCluster()),
                RecordCodec.view(proto.getView()),
                new NodeStatus(
                        figures,
                        drivers,
                        end,
                        decode(node.getBrokenPairs()),
                        Optional.of(node.getApiUrl()).filter(url -> !url.isEmpty()),
                        decode(node.getWaitingTasks()),
                        node.getRelease(),
                        node.getKeepsLog(),
                        node.getFaultsList(),
                        node.getGpusList().stream().map(StatusCodec::decode).toList()));
    }

    private static NodeProto.GpuProto encode(GpuUse gpu) {
        var proto = NodeProto.GpuProto.newBuilder().setId(gpu.id()).setReserved(gpu.reserved());
        gpu.name().ifPresent(proto::setName);
        gpu.load().ifPresent(proto::setLoad);
        gpu.memoryUsedBytes().ifPresent(proto::setMemoryUsedBytes);
        gpu.memoryTotalBytes().ifPresent(proto::setMemoryTotalBytes);
        return proto.build();
    }

    private static GpuUse decode(NodeProto.GpuProto gpu) {
        return new GpuUse(
                gpu.getId(),
                Optional.of(gpu.getName()).filter(_ -> gpu.hasName()),
                gpu.getReserved(),
                Optional.of(gpu.getLoad()).filter(_ -> gpu.hasLoad()),
                Optional.of(gpu.getMemoryUsedBytes()).filter(_ -> gpu.hasMemoryUsedBytes()),
                Optional.of(gpu.getMemoryTotalBytes()).filter(_ -> gpu.hasMemoryTotalBytes()));
    }

    static WaitingTasksProto encode(Map<Demand, Integer> tasks) {
        var proto = WaitingTasksProto.newBuilder();
        tasks.forEach((demand, count) -> proto.addTasks(WaitingTasksProto.Tasks.newBuilder()
                .addAllDemand(CommonProtos.amounts(demand))
                .setCount(count)));
        return proto.build();
    }

    static Map<Demand, Integer> decode(WaitingTasksProto proto) {
        var tasks = new LinkedHashMap<Demand, Integer>();
        for (WaitingTasksProto.Tasks one : proto.getTasksList())
            tasks.put(CommonProtos.demand(one.getDemandList()), one.getCount());
        return tasks;
    }

    static BrokenPairsProto encode(List<BrokenPair> pairs) {
        var proto = BrokenPairsProto.newBuilder();
        for (BrokenPair pair : pairs) {
            var one = BrokenPairsProto.Pair.newBuilder()
                    .setFrom(CommonProtos.process(pair.from()))
                    .setTo(CommonProtos.process(pair.to()));
            pair.through().ifPresent(node -> one.setThrough(CommonProtos.process(node)));
            pair.controlAddress().ifPresent(one::setControlAddress);
            proto.addPairs(one);
        }
        return proto.build();
    }

    static List<BrokenPair> decode(BrokenPairsProto proto) {
        return proto.getPairsList().stream()
                .map(pair -> new BrokenPair(
                        CommonProtos.process(pair.getFrom()),
                        CommonProtos.process(pair.getTo()),
                        pair.hasThrough() ? Optional.of(CommonProtos.process(pair.getThrough())) : Optional.empty(),
                        pair.hasControlAddress() ? Optional.of(pair.getControlAddress()) : Optional.empty()))
                .toList();
    }
}
