package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * All settings of a start. Each is looked up as a system property ({@code jitrace.db.url}), then as an environment variable ({@code
 * JITRACE_DB_URL}).
 */
public record LauncherSettings(
        Path home,
        Web web,
        DatabaseChoice database,
        List<DatabaseChoice.External> furtherServers,
        PluginRules plugins,
        Application application,
        Optional<BackupSchedule> backups) {
    /**
     * @param port 0 for any free port (tests)
     * @param publicUrl the fixed public address, without a slash at the end; empty = the address at which the server listens
     * @param movedFrom the earlier public address, with which the operator confirms a change
     * @param nameServer DNS server for the records that prove the ownership of a domain, host or host:port; empty = the system's resolver
     * @param proxies that may name the clients for whom they ask
     * @param monitors for programs that watch the platform
     */
    public record Web(
            String bind,
            int port,
            Optional<String> publicUrl,
            Optional<String> movedFrom,
            Optional<String> nameServer,
            TrustedProxySettings proxies,
            Monitors monitors,
            MailServerSettings mail,
            IdentityProviderSettings identityProviders,
            AllowedPrivateHosts outboundHosts,
            GeolocationSettings places) {
        public Web {
            publicUrl = publicUrl.map(url -> url.replaceFirst("/+$", ""));
            publicUrl
                    .filter(url -> !url.matches("https?://[A-Za-z0-9.-]+(:[0-9]{1,5})?"))
                    .ifPresent(url -> {
                        throw new StartFailedException(
                                "JITRACE_BASE_URL must look like https://trace.example.com, without a path,"
                                        + " and is " + url);
                    });
            if (port < 0 || port > 65_535) {
                throw new StartFailedException("JITRACE_PORT must be 0…65535, not " + port);
            }
        }

        public boolean loopback() {
            return isLoopback(bind);
        }

        private static boolean isLoopback(String bind) {
            return bind.equals("127.0.0.1") || bind.equals("::1") || bind.equals("localhost");
        }

        public Web on(int chosenPort) {
            return new Web(
                    bind,
                    chosenPort,
                    publicUrl,
                    movedFrom,
                    nameServer,
                    proxies,
                    monitors,
                    mail,
                    identityProviders,
                    outboundHosts,
                    places);
        }

        public String localUrl() {
            String host = bind.equals("0.0.0.0") || bind.equals("::") ? "127.0.0.1" : bind;
            return "http://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }

        public String baseUrl() {
            return publicUrl.orElseGet(this::localUrl);
        }
    }

    /**
     * @param address where measures and health are answered, like 127.0.0.1:9464 or 9464; empty = nowhere
     * @param logFormat of the server's log: text or json
     */
    public record Monitors(Optional<String> address, String logFormat) {
        public Monitors {
            address.filter(written -> !written.matches("([^\\s/]+:)?[0-9]{1,5}"))
                    .ifPresent(written -> {
                        throw new StartFailedException(
                                "JITRACE_MONITORING must look like 127.0.0.1:9464 or 9464, and is " + written);
                    });
            if (!logFormat.equals("text") && !logFormat.equals("json")) {
                throw new StartFailedException("JITRACE_LOG_FORMAT must be text or json, not " + logFormat);
            }
        }

        public boolean jsonLog() {
            return logFormat.equals("json");
        }
    }

    /** The choice between the embedded and an external database. */
    public sealed interface DatabaseChoice {
        /** The embedded MariaDB in the data folder. */
        record Embedded() implements DatabaseChoice {}

        /**
         * An external server.
         *
         * @param number {@link #FIRST} for the server with the control database
         * @param authorities PEM file of the certificates that the server's certificate is checked against; empty = those of the JDK, or no
         *     check if the server is on this machine
         */
        record External(int number, String url, Login administrator, Login pool, Optional<Path> authorities)
                implements DatabaseChoice {
            public static final int FIRST = 1;

            public External {
                if (!url.matches("jdbc:mysql://[^/?]+(:[0-9]+)?/")) {
                    throw new StartFailedException(DatabaseSettings.name(number, "URL")
                            + " must look like jdbc:mysql://host:3306/ and is " + url);
                }
            }

            /** The full name of one of its settings, like JITRACE_DB_2_URL for "URL". */
            public String setting(String name) {
                return DatabaseSettings.name(number, name);
            }

            public String administratorSettings() {
                return setting("ADMIN_USER") + " / " + setting("ADMIN_PASSWORD");
            }

            public String poolSettings() {
                return setting("USER") + " / " + setting("PASSWORD");
            }
        }
    }

    public record Login(String user, String password) {
        @Override
        public String toString() {
            return user + " / ***";
        }
    }

    /**
     * @param folder with the jars; it may be missing
     * @param unsigned whether to accept unsigned jars (development)
     * @param publisherKey the Ed25519 key of the publisher whose signed lists are accepted, 64 hex digits
     */
    public record PluginRules(Path folder, boolean unsigned, Optional<String> publisherKey) {
        public PluginRules {
            publisherKey.filter(key -> !key.matches("[0-9a-f]{64}")).ifPresent(key -> {
                throw new StartFailedException("JITRACE_PLUGINS_KEY must be 64 hex digits of an Ed25519 public key");
            });
        }
    }

    /**
     * @param war the exploded application
     * @param chainJar the program for validators that run as processes of their own
     * @param demoParts whether the demo data include suppliers and parts
     * @param validators number of validators of a new chain on this machine, including the one inside the application
     * @param jvmOptions additional options for the server's JVM
     * @param keyEncryptionKey file of 32 bytes; empty = the launcher creates one in the data folder
     * @param governance the operators of a new installation
     */
    public record Application(
            Path war,
            Path chainJar,
            boolean demo,
            boolean demoParts,
            OfferedIndustryPacksSetting shippedPacks,
            int validators,
            int heapMegabytes,
            List<String> jvmOptions,
            Optional<Path> keyEncryptionKey,
            Governance governance) {
        private static final int SEVERAL_MIN = 4;
        private static final int SEVERAL_MAX = 7;

        public Application {
            jvmOptions = List.copyOf(jvmOptions);
            jvmOptions.stream()
                    .filter(option -> !option.startsWith("-"))
                    .findFirst()
                    .ifPresent(option -> {
                        throw new StartFailedException(
                                "JITRACE_JVM_OPTIONS must be options that begin with -, separated by spaces; \""
                                        + option + "\" is none");
                    });
            if (validators != 1 && (validators < SEVERAL_MIN || validators > SEVERAL_MAX)) {
                throw new StartFailedException("JITRACE_VALIDATORS must be 1 or " + SEVERAL_MIN + "…" + SEVERAL_MAX
                        + ", not " + validators + ": with 2 or 3 none of them may be away");
            }
            if (heapMegabytes < 256) {
                throw new StartFailedException("JITRACE_HEAP_MB must be at least 256, not " + heapMegabytes);
            }
        }
    }

    /**
     * Settings that are only used when a chain is created.
     *
     * @param operators number of operators' keys; more than half of them must sign
     * @param name the name of the operators on the chain
     * @param origin the permanent name of the chain: first line of every checkpoint, like a URL without its scheme
     * @param closed whether only admitted auditors read blocks
     * @param rules those that each node knows; empty = as the database says
     */
    public record Governance(int operators, String name, String origin, boolean closed, Optional<String> rules) {
        private static final int OPERATORS_MAX = 9;
        private static final int NAME_CHARACTERS_MAX = 120;
        private static final Pattern RANDOM_ORIGIN = Pattern.compile("jitrace\\.local/[0-9a-f]{8}");

        public Governance {
            if (operators < 1 || operators > OPERATORS_MAX) {
                throw new StartFailedException(
                        "JITRACE_CHAIN_OPERATORS must be 1…" + OPERATORS_MAX + ", not " + operators);
            }
            if (name.isBlank() || name.length() > NAME_CHARACTERS_MAX) {
                throw new StartFailedException(
                        "JITRACE_OPERATOR_NAME must have 1…" + NAME_CHARACTERS_MAX + " characters");
            }
            if (!origin.matches("[A-Za-z0-9][A-Za-z0-9._/-]{2,99}")) {
                throw new StartFailedException(
                        "JITRACE_CHAIN_ORIGIN must look like trace.example.com/chain and is " + origin);
            }
        }

        /** False if no setting gives the chain a name, so that a random one was drawn. */
        public boolean originChosen() {
            return !RANDOM_ORIGIN.matcher(origin).matches();
        }
    }

    /** Reads the system properties and the environment of this process. */
    public static LauncherSettings read() {
        return from(ofThisProcess());
    }

    /** Looks a setting up in the system properties, then in the environment; answers "" if it is not set. */
    public static UnaryOperator<String> ofThisProcess() {
        Map<String, String> environment = System.getenv();
        return name -> {
            String property = System.getProperty(name.toLowerCase(Locale.ROOT).replace('_', '.'), "");
            return property.isEmpty() ? environment.getOrDefault(name, "") : property;
        };
    }

    /** @param lookUp returns the value for the name of an environment variable; "" if it is not set */
    public static LauncherSettings from(UnaryOperator<String> lookUp) {
        return from(lookUp, ProgramFileLocations.CHECKOUT);
    }

    /** @param program where the program lies if no setting names another place */
    public static LauncherSettings from(UnaryOperator<String> lookUp, ProgramFileLocations program) {
        Path root = Path.of(or(lookUp, "JITRACE_ROOT", ".")).toAbsolutePath().normalize();
        Path home = root.resolve(or(lookUp, "JITRACE_HOME", "work")).normalize();
        boolean demo = yes(lookUp, "JITRACE_DEMO", yes(lookUp, "JITRACE_DEMO_DEFAULT", false));
        String bind = or(lookUp, "JITRACE_BIND", "127.0.0.1");
        TrustedProxySettings proxies = proxies(lookUp, bind);
        Web web = new Web(
                bind,
                port(lookUp),
                optional(lookUp, "JITRACE_BASE_URL"),
                optional(lookUp, "JITRACE_MOVED_FROM"),
                optional(lookUp, "JITRACE_NAME_SERVER"),
                proxies,
                new Monitors(optional(lookUp, "JITRACE_MONITORING"), or(lookUp, "JITRACE_LOG_FORMAT", "text")),
                MailServerSettings.read(lookUp),
                new IdentityProviderSettings(lookUp.apply("JITRACE_IDENTITY_PROVIDERS")),
                new AllowedPrivateHosts(lookUp.apply("JITRACE_OUTBOUND_HOSTS")),
                GeolocationSettings.read(lookUp, root, proxies));
        PluginRules plugins = new PluginRules(
                root.resolve(
                        or(lookUp, "JITRACE_PLUGINS", home.resolve("plugins").toString())),
                yes(lookUp, "JITRACE_PLUGINS_UNSIGNED", demo),
                optional(lookUp, "JITRACE_PLUGINS_KEY"));
        Application application = new Application(
                root.resolve(or(lookUp, "JITRACE_WAR", program.application())),
                root.resolve(or(lookUp, "JITRACE_CHAIN_JAR", program.chainJar())),
                demo,
                demo && yes(lookUp, "JITRACE_DEMO_PARTS", yes(lookUp, "JITRACE_DEMO_DEFAULT", false)),
                new OfferedIndustryPacksSetting(
                        root.resolve(program.packs()), or(lookUp, "JITRACE_SHIPPED_PACKS", "all")),
                number(lookUp, "JITRACE_VALIDATORS", number(lookUp, "VALIDATORS", 1)),
                number(lookUp, "JITRACE_HEAP_MB", 768),
                optional(lookUp, "JITRACE_JVM_OPTIONS")
                        .map(options -> List.of(options.strip().split("\\s+")))
                        .orElse(List.of()),
                optional(lookUp, "JITRACE_KEK_FILE").map(root::resolve),
                new Governance(
                        number(lookUp, "JITRACE_CHAIN_OPERATORS", 2),
                        or(lookUp, "JITRACE_OPERATOR_NAME", "Platform operators"),
                        optional(lookUp, "JITRACE_CHAIN_ORIGIN").orElseGet(() -> origin(web, demo)),
                        yes(lookUp, "JITRACE_CHAIN_CLOSED", true),
                        optional(lookUp, "JITRACE_CHAIN_RULES")));
        DatabaseSettings databases = new DatabaseSettings(lookUp, root);
        return new LauncherSettings(
                home,
                web,
                databases.first(),
                databases.further(),
                plugins,
                application,
                BackupSchedule.read(lookUp, root, home, demo));
    }

    /**
     * The server speaks plain HTTP, so a public address with TLS has a proxy. Behind an unknown one all visitors would count as one, and any of them
     * could use up the limits of all.
     */
    private static TrustedProxySettings proxies(UnaryOperator<String> lookUp, String bind) {
        TrustedProxySettings named = TrustedProxySettings.read(lookUp.apply("JITRACE_PROXIES"));
        String url = lookUp.apply("JITRACE_BASE_URL");
        if (!named.networks().isEmpty() || !url.startsWith("https:")) {
            return named;
        } else if (Web.isLoopback(bind)) {
            return new TrustedProxySettings(List.of("127.0.0.1", "::1"));
        }
        throw new StartFailedException("JITRACE_PROXIES must name the proxy that serves " + url + ", like 10.1.2.3");
    }

    /** Kubernetes sets the variable to a URL when a service is called jitrace. */
    private static int port(UnaryOperator<String> lookUp) {
        return number(name -> lookUp.apply(name).replaceFirst("^tcp://.*", ""), "JITRACE_PORT", 8080);
    }

    /** Two real chains must not have the same name, so a random one is used if there is no public address. */
    private static String origin(Web web, boolean demo) {
        String own = demo ? "demo" : UUID.randomUUID().toString().substring(0, 8);
        return web.publicUrl()
                .map(url -> url.replaceFirst("https?://", "").replaceFirst(":[0-9]+$", ""))
                .orElse("jitrace.local/" + own);
    }

    private static String or(UnaryOperator<String> lookUp, String name, String otherwise) {
        String value = lookUp.apply(name);
        return value.isEmpty() ? otherwise : value;
    }

    private static Optional<String> optional(UnaryOperator<String> lookUp, String name) {
        return Optional.of(lookUp.apply(name)).filter(value -> !value.isEmpty());
    }

    static boolean yes(UnaryOperator<String> lookUp, String name, boolean otherwise) {
        String value = or(lookUp, name, Boolean.toString(otherwise));
        if (!value.equals("true") && !value.equals("false")) {
            throw new StartFailedException(name + " must be true or false, not " + value);
        }
        return value.equals("true");
    }

    static int number(UnaryOperator<String> lookUp, String name, int otherwise) {
        String value = or(lookUp, name, Integer.toString(otherwise));
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new StartFailedException(name + " must be a whole number, not " + value, e);
        }
    }

    /** The file of the key-encryption key. */
    public Path keyFile() {
        return application.keyEncryptionKey().orElse(home.resolve("keys/kek"));
    }

    /** One line per group of settings, with secrets masked. */
    public List<String> lines() {
        return List.of(
                "data folder   " + home,
                "address       " + web.bind() + ":" + web.port() + ", known as " + web.baseUrl()
                        + (web.proxies().networks().isEmpty() ? "" : ", behind " + web.proxies()),
                "database      "
                        + (database instanceof DatabaseChoice.External external
                                ? external.url() + ", administrator " + external.administrator() + ", pool "
                                        + external.pool()
                                        + external.authorities()
                                                .map(file -> ", vouched for by " + file)
                                                .orElse("")
                                : "embedded MariaDB"),
                "plugins       " + plugins.folder() + (plugins.unsigned() ? " (unsigned ones too)" : "")
                        + plugins.publisherKey()
                                .map(key -> ", key " + key.substring(0, 8) + "…")
                                .orElse(""),
                "application   " + application.war() + ", heap " + application.heapMegabytes() + " MB, demo data "
                        + (application.demo() ? "yes" : "no") + ", validators " + application.validators());
    }
}
