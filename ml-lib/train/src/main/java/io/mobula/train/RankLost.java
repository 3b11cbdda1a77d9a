package io.mobula.train;

/**
 * Says that the child process of a rank has died. It replaces the exception of the loop, which would end the rank's
 * actor, so that the run always learns how the process has ended.
 */
final class RankLost extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RankLost(String why) {
        super(why);
    }
}
