package io.mobula.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** A command that talks to a running cluster, and returns its exit code. */
public abstract class TargetedCommand extends Subcommand implements Callable<Integer> {
    @Mixin
    protected TargetOption cluster;
}
