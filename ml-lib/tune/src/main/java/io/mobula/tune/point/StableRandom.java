package io.mobula.tune.point;

import java.util.random.RandomGenerator;

/**
 * A random generator that gives the same numbers in each JVM and after each upgrade, so that a sweep with the same seed always tries the same configurations.
 *
 * <p>Source: SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators, OOPSLA 2014).
 */
public final class StableRandom implements RandomGenerator {
    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;
    private static final int UNUSED_BITS = 11;

    private long state;

    private StableRandom(long state) {
        this.state = state;
    }

    /** Returns a generator for a seed and a stream. Different pairs give independent numbers, even if they are close to each other. */
    public static StableRandom of(long seed, long stream) {
        return new StableRandom(mix(mix(seed + GOLDEN_GAMMA) + stream * GOLDEN_GAMMA));
    }

    @Override
    public long nextLong() {
        state += GOLDEN_GAMMA;
        return mix(state);
    }

    /** Returns a number in [0, 1) with 53 random bits. */
    @Override
    public double nextDouble() {
        return (nextLong() >>> UNUSED_BITS) * 0x1p-53;
    }

    /** Returns a whole number from 0 up to but excluding {@code bound}. */
    @Override
    public int nextInt(int bound) {
        return (int) (nextDouble() * bound);
    }

    /** Uses the Box-Muller transform, because the JDK's method may change. */
    @Override
    public double nextGaussian() {
        return Math.sqrt(-2 * StrictMath.log(1 - nextDouble())) * StrictMath.cos(2 * Math.PI * nextDouble());
    }

    private static long mix(long z) {
        long once = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        long twice = (once ^ (once >>> 27)) * 0x94D049BB133111EBL;
        return twice ^ (twice >>> 31);
    }
}
