package io.mobula.session;

import org.junit.jupiter.api.Tag;

/** The contract on the connections that a cluster on one machine has by default. */
@Tag("slow")
class UnixSocketContractProcessIT extends MobulaContractOnNodes {}
