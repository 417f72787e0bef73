package com.jitrace.app.start;

import com.jitrace.app.organisation.mail.MailOAuthTokens;
import com.jitrace.app.organisation.mail.MailRate;
import com.jitrace.app.organisation.mail.MailTransport;
import com.jitrace.app.organisation.mail.SmtpTransport;
import com.jitrace.app.organisation.tenancy.DatabaseAdminLogin;
import com.jitrace.app.organisation.tenancy.DatabaseServers;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the application, read once at start from the environment, or from system properties with the same names in lower case and with
 * dots.
 *
 * @param home data folder
 * @param baseUrl public address, without a trailing slash
 * @param movedFrom the earlier public address, with which the operator confirms a change
 * @param kekFile file of the key-encryption key
 * @param demo whether demo data are created
 * @param demoParts whether they include suppliers and parts
 * @param demoPacks whether the packs' examples come with the parts; a system property lets tests leave them out
 * @param operatorName name of the operators' organisation in a new installation
 * @param nameServer for the TXT records that validate domains, as host or host:port; empty = those of this machine
 * @param monitoring address for monitors; empty = none
 * @param mailFrom the sender of mail
 * @param mailServer empty = none
 * @param identityProviders the origins that may be called for single sign-on, as listed
 * @param outboundHosts the servers in private networks that connections may call, as listed
 * @param publicWait how long a public request waits for the database; only a system property sets it
 */
record ApplicationSettings(
        Path home,
        String baseUrl,
        Optional<String> movedFrom,
        DatabaseServers databaseServers,
        Path kekFile,
        boolean demo,
        boolean demoParts,
        boolean demoPacks,
        String operatorName,
        Optional<String> nameServer,
        Optional<InetSocketAddress> monitoring,
        String mailFrom,
        Optional<MailTransport> mailServer,
        MailRate mailRate,
        String identityProviders,
        String outboundHosts,
        Optional<ChainRulesVersion> rules,
        Duration publicWait) {
    private static final String PUBLIC_WAIT_MILLIS = "1000";

    static ApplicationSettings read(
            UnaryOperator<@Nullable String> property, UnaryOperator<@Nullable String> environment) {
        Source source = new Source(property, environment);
        Path home = Path.of(source.find("JITRACE_HOME").orElse("work")).toAbsolutePath();
        String port = source.find("JITRACE_PORT").orElse("8080");
        String baseUrl = source.find("JITRACE_BASE_URL").orElse("http://127.0.0.1:" + port);
        return new ApplicationSettings(
                home,
                baseUrl,
                source.find("JITRACE_MOVED_FROM"),
                databaseServers(source),
                source.find("JITRACE_KEK_FILE").map(Path::of).orElse(home.resolve("keys/kek")),
                source.find("JITRACE_DEMO").map(Boolean::parseBoolean).orElse(false),
                source.find("JITRACE_DEMO_PARTS").map(Boolean::parseBoolean).orElse(false),
                !"false".equals(property.apply("jitrace.demo.packs")),
                source.find("JITRACE_OPERATOR_NAME").orElse("Platform operators"),
                source.find("JITRACE_NAME_SERVER"),
                source.find("JITRACE_MONITORING").map(ApplicationSettings::address),
                source.find("JITRACE_MAIL_SERVER").isPresent()
                        ? source.required("JITRACE_MAIL_FROM")
                        : "jitrace@demo.invalid",
                source.find("JITRACE_MAIL_SERVER")
                        .map(server -> new SmtpTransport(
                                URI.create(server),
                                URI.create(baseUrl),
                                source.find("JITRACE_MAIL_USER").orElse(""),
                                source.find("JITRACE_MAIL_PASSWORD").orElse(""),
                                mailTokens(source))),
                new MailRate(
                        source.find("JITRACE_MAIL_PER_MINUTE")
                                .map(Integer::parseInt)
                                .orElse(MailRate.DEFAULT.perMinute()),
                        source.find("JITRACE_MAIL_PER_DAY")
                                .map(Integer::parseInt)
                                .orElse(MailRate.DEFAULT.perDay())),
                source.find("JITRACE_IDENTITY_PROVIDERS").orElse(""),
                source.find("JITRACE_OUTBOUND_HOSTS").orElse(""),
                source.find("JITRACE_CHAIN_RULES").map(ChainRulesVersion::read),
                Duration.ofMillis(Long.parseLong(Optional.ofNullable(property.apply("jitrace.public.wait.millis"))
                        .orElse(PUBLIC_WAIT_MILLIS))));
    }

    private static Optional<MailOAuthTokens> mailTokens(Source source) {
        return source.find("JITRACE_MAIL_TOKEN_URL")
                .map(url -> new MailOAuthTokens.Client(
                        URI.create(url),
                        source.required("JITRACE_MAIL_CLIENT_ID"),
                        source.required("JITRACE_MAIL_CLIENT_SECRET"),
                        source.find("JITRACE_MAIL_SCOPE").orElse(""),
                        source.find("JITRACE_MAIL_REFRESH_TOKEN").orElse("")))
                .map(client -> new MailOAuthTokens(client, Clock.systemUTC()));
    }

    private static DatabaseServers databaseServers(Source source) {
        Map<Integer, DatabaseAdminLogin> logins = new HashMap<>();
        for (int server = DatabaseServers.FIRST; server <= DatabaseServers.SERVERS_MAX; server++) {
            if (server == DatabaseServers.FIRST
                    || source.find(DatabaseServers.setting(server, "URL")).isPresent()) {
                logins.put(server, login(source, server));
            }
        }
        return new DatabaseServers(Map.copyOf(logins));
    }

    private static DatabaseAdminLogin login(Source source, int server) {
        return new DatabaseAdminLogin(
                withSlash(source.required(DatabaseServers.setting(server, "URL"))),
                source.find(DatabaseServers.setting(server, "OPTIONS")).orElse(""),
                source.required(DatabaseServers.setting(server, "ADMIN_USER")),
                source.required(DatabaseServers.setting(server, "ADMIN_PASSWORD")),
                source.find(DatabaseServers.setting(server, "USER")).orElse("jitrace_app"));
    }

    /** @param written like 127.0.0.1:9464, or the port alone for this machine */
    private static InetSocketAddress address(String written) {
        int colon = written.lastIndexOf(':');
        String host = colon < 0 ? "127.0.0.1" : written.substring(0, colon);
        return new InetSocketAddress(host, Integer.parseInt(written.substring(colon + 1)));
    }

    /** Whether the public address is a loopback address. */
    boolean loopback() {
        return baseUrl.matches("http://(127\\.0\\.0\\.1|localhost|\\[::1])(:\\d+)?");
    }

    private static String withSlash(String url) {
        return url.endsWith("/") ? url : url + "/";
    }

    private record Source(UnaryOperator<@Nullable String> property, UnaryOperator<@Nullable String> environment) {
        Optional<String> find(String name) {
            String dotted = name.toLowerCase(Locale.ROOT).replace('_', '.');
            return Optional.ofNullable(property.apply(dotted))
                    .or(() -> Optional.ofNullable(environment.apply(name)))
                    .filter(value -> !value.isBlank());
        }

        String required(String name) {
            return find(name)
                    .orElseThrow(() -> new IllegalStateException(
                            "the setting " + name + " is missing; the launcher sets it (docs/operate/install.md)"));
        }
    }

    /** For the log at start, with masked secrets. */
    @Override
    public String toString() {
        return "Settings[home=" + home + ", baseUrl=" + baseUrl + ", databases=" + databaseServers.logins()
                + ", kekFile=" + kekFile + ", demo=" + demo + "]";
    }
}
