import java.util.SplittableRandom;

/** Prices Asian options by simulating the daily prices of their stocks. An option's number is the seed of its terms and its paths. */
final class MonteCarlo {
    private static final double DAYS_PER_YEAR = 250;
    private static final double FIRST_PRICE = 100;

    private MonteCarlo() {}

    /** The price in millionths, so that a sum does not depend on its order. Takes between a thousand and 15 million steps. */
    static long price(int option) {
        var random = new SplittableRandom(option);
        int days = logUniform(random, 5, 2_500);
        int paths = logUniform(random, 200, 6_000);
        double strike = FIRST_PRICE * random.nextDouble(0.8, 1.2);
        double dailyVolatility = random.nextDouble(0.1, 0.5) / Math.sqrt(DAYS_PER_YEAR);
        double payoffs = 0;
        for (int path = 0; path < paths; path++) payoffs += Math.max(0, meanOfPath(random, days, dailyVolatility) - strike);
        return Math.round(1e6 * payoffs / paths);
    }

    private static double meanOfPath(SplittableRandom random, int days, double dailyVolatility) {
        double price = FIRST_PRICE;
        double sum = 0;
        for (int day = 0; day < days; day++) {
            price *= 1 + dailyVolatility * random.nextGaussian();
            sum += price;
        }
        return sum / days;
    }

    private static int logUniform(SplittableRandom random, double min, double max) {
        return (int) (min * StrictMath.pow(max / min, random.nextDouble()));
    }
}
