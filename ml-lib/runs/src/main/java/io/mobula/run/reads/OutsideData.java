package io.mobula.run.reads;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Recognises the clients and addresses of data that is in no file. It only informs {@code mobula preview}. */
final class OutsideData {
    private static final Map<String, Pattern> KINDS = new TreeMap<>(Map.of(
            "a database",
            words("jdbc|psql|postgres(?:ql)?|psycopg2?|asyncpg|mysql|pymysql|mariadb|sqlalchemy|pyodbc|oracledb|mongosh"
                    + "|mongodb|pymongo|redis|snowflake|bigquery|clickhouse|trino|dbt"),
            "a blob store",
            words("s3(?=://)|gs(?=://)|boto3|s3fs|gcsfs|gsutil|rclone"),
            "a service",
            words("https?(?=://)|curl|wget|httpx|aiohttp|urllib|grpc|kafka|sftp|ssh")));
    private static final int MAX_CHARS = 100_000;

    private OutsideData() {}

    private static Pattern words(String choices) {
        return Pattern.compile("\\b(?:" + choices + ")\\b");
    }

    /** Phrases such as {@code a database (psql)}. They have no part of an address, because it may have a password. */
    static List<String> in(String text) {
        if (text.length() > MAX_CHARS) return List.of();
        return KINDS.entrySet().stream()
                .flatMap(kind -> kind.getValue()
                        .matcher(text)
                        .results()
                        .limit(1)
                        .map(word -> kind.getKey() + " (" + word.group() + ")"))
                .toList();
    }
}
