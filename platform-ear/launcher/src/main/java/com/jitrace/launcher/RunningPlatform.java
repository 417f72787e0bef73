package com.jitrace.launcher;

import com.jitrace.launcher.backup.ScheduledBackups;
import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.ExternalDatabase;
import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.plugins.BundledIndustryPacks;
import com.jitrace.launcher.plugins.PluginFolder;
import com.jitrace.launcher.plugins.PluginJarCheckResults;
import com.jitrace.launcher.plugins.PluginJarStatus.Accepted;
import com.jitrace.launcher.process.PortOwnerFinder;
import com.jitrace.launcher.server.PayaraProcess;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import com.jitrace.launcher.validators.ValidatorProcesses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The running system: data folder, database, validators and server, started in this order and closed in the opposite one. Tests use it, too. */
public final class RunningPlatform implements AutoCloseable {
    private static final int JAVA_MIN = 21;

    private final Consumer<String> say;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private volatile boolean closed;
    private volatile @Nullable DataFolder folder;
    private volatile @Nullable ScheduledBackups backups;
    private @Nullable RunningDatabase database;
    private InstalledDatabaseState installed = InstalledDatabaseState.NOTHING;
    private List<AdditionalDatabaseServer> furtherServers = List.of();
    private @Nullable ValidatorProcesses validators;
    private @Nullable PayaraProcess server;
    private PluginJarCheckResults packs = new PluginJarCheckResults(List.of());
    private LauncherSettings settings;

    private RunningPlatform(LauncherSettings settings, Consumer<String> say) {
        this.settings = settings;
        this.say = say;
    }

    /** Creates a platform that can be closed before, during and after {@link #start()}. */
    static RunningPlatform prepare(LauncherSettings settings, Consumer<String> say) {
        return new RunningPlatform(settings, say);
    }

    /** Returns when all readiness checks succeed. If it throws, everything that was started is stopped again. */
    public static RunningPlatform start(LauncherSettings settings, Consumer<String> say) {
        RunningPlatform platform = prepare(settings, say);
        platform.start();
        platform.server().archiveClasses();
        return platform;
    }

    void start() {
        settings.lines().forEach(say);
        say.accept("places        " + settings.web().places().check());
        refuseOtherJava(Runtime.version().feature());
        try {
            DataFolder home = opened(DataFolder.open(settings.home(), say));
            folder = home;
            ValidatorProcesses.check(home, settings.application());
            int port =
                    PortOwnerFinder.choose(settings.web().bind(), settings.web().port());
            settings = new LauncherSettings(
                    settings.home(),
                    settings.web().on(port),
                    settings.database(),
                    settings.furtherServers(),
                    settings.plugins(),
                    settings.application(),
                    settings.backups());
            home.announce(settings.web().localUrl());
            RunningDatabase db = opened(
                    settings.database() instanceof External external
                            ? ExternalDatabase.check(external, home, say)
                            : EmbeddedDatabase.start(home));
            database = db;
            say.accept("database is up at " + db.url());
            installed = InstalledDatabaseState.at(db);
            installed.refuseOtherChain(
                    db.url(), home.root(), settings.application().chainJar());
            furtherServers = AdditionalDatabaseServer.all(settings, home.tmp());
            furtherServers.forEach(this::prepareOrWarn);
            opened(new HousekeepingTask(home, new DatabaseServerList(DatabaseAdminAccess.to(db), furtherServers), say));
            validators = opened(ValidatorProcesses.start(home, settings.application(), installed.height(), say));
            server = opened(deploy(home, db));
            settings.backups()
                    .ifPresent(schedule -> backups = opened(ScheduledBackups.start(
                            settings, schedule, DatabaseAdminAccess.to(db), furtherServers, say)));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** The organisations of the other servers shall work, so a further server's fault does not end the start. */
    private void prepareOrWarn(AdditionalDatabaseServer further) {
        try {
            further.prepare();
            say.accept("database server " + further.number() + " is up at "
                    + further.database().url());
        } catch (StartFailedException e) {
            say.accept("WARNING: starting without database server " + further.number() + ". " + e.getMessage());
        }
    }

    public static void refuseOtherJava(int feature) {
        if (feature < JAVA_MIN) {
            throw new StartFailedException(
                    "JiTrace needs JDK " + JAVA_MIN + " or newer and this is " + feature + ": set JAVA_HOME to one");
        }
    }

    private synchronized <T extends AutoCloseable> T opened(T part) {
        open.push(part);
        if (closed) {
            closeAll();
            throw new StartFailedException("stopped while starting");
        }
        return part;
    }

    /**
     * Deploys the application with all accepted packs. If that fails, tries again without those that {@link DeploymentFailurePackFinder} names.
     */
    private PayaraProcess deploy(DataFolder home, RunningDatabase db) {
        PluginJarCheckResults pluginFolder =
                PluginFolder.examine(settings.plugins(), settings.application().war());
        packs = BundledIndustryPacks.addTo(pluginFolder, settings.application().shippedPacks(), say);
        boolean repeated = false;
        while (true) {
            List<Accepted> tried = packs.accepted();
            PayaraProcess.Start start = PayaraProcess.start(
                    new PayaraProcess.Order(
                            home,
                            settings.web(),
                            settings.application(),
                            settings.furtherServers(),
                            tried.stream().map(Accepted::file).toList(),
                            environment(home, db)),
                    say);
            if (start instanceof PayaraProcess.Ready ready) {
                packs = ready.server().packs().map(packs::seen).orElse(packs);
                packs.write(home.root().resolve("plugins-report.json"));
                packs.lines().forEach(say);
                return ready.server();
            }
            PayaraProcess.NotDeployed failed = (PayaraProcess.NotDeployed) start;
            if (failed.silent() && !repeated) {
                // this can happen by chance, so no pack is left out yet
                say.accept(failed.reason() + " (log: " + home.log("micro") + ".1); starting it again");
                repeated = true;
                continue;
            }
            Set<Accepted> suspects = DeploymentFailurePackFinder.among(tried, failed.log());
            if (suspects.isEmpty()) {
                throw new StartFailedException("The application could not be deployed: " + failed.reason() + " (log: "
                        + home.log("micro") + ")");
            }
            packs = packs.without(suspects, failed.reason());
            say.accept("the application did not come up (" + failed.reason() + "); once more without "
                    + suspects.stream().map(Accepted::id).sorted().collect(Collectors.joining(", ")));
        }
    }

    /** Replaces the server by a new one with the present state of the built application. Database and validators keep running. */
    synchronized void startServerAgain() {
        PayaraProcess old = server();
        open.remove(old);
        old.close();
        DataFolder home = needed(folder);
        server = opened(deploy(home, database()));
    }

    private Map<String, String> environment(DataFolder home, RunningDatabase db) {
        Path key = settings.application()
                .keyEncryptionKey()
                .orElseGet(() -> home.secrets().keyEncryptionKey(installed.organisations()));
        if (Files.notExists(key)) {
            throw new StartFailedException("The key-encryption key " + key + " is missing (JITRACE_KEK_FILE)");
        }
        Map<String, String> environment = new HashMap<>(Map.of(
                "PATH", "/usr/bin:/bin",
                "HOME", home.tmp().toString(),
                "LC_ALL", "C.UTF-8",
                "TZ", "UTC",
                "JITRACE_HOME", home.root().toString(),
                "JITRACE_PORT", Integer.toString(settings.web().port()),
                "JITRACE_BIND", settings.web().bind(),
                "JITRACE_BASE_URL", settings.web().baseUrl(),
                "JITRACE_DEMO", Boolean.toString(settings.application().demo()),
                "JITRACE_VALIDATORS", Integer.toString(settings.application().validators())));
        LauncherSettings.Governance governance = settings.application().governance();
        environment.putAll(Map.of(
                "JITRACE_PROXIES",
                settings.web().proxies().toString(),
                "JITRACE_DEMO_PARTS",
                Boolean.toString(settings.application().demoParts()),
                "JITRACE_CHAIN_OPERATORS",
                Integer.toString(governance.operators()),
                "JITRACE_CHAIN_ORIGIN",
                governance.origin(),
                "JITRACE_CHAIN_CLOSED",
                Boolean.toString(governance.closed()),
                "JITRACE_CHAIN_SEEN",
                Long.toString(installed.height()),
                "JITRACE_OPERATOR_NAME",
                governance.name()));
        governance.rules().ifPresent(rules -> environment.put("JITRACE_CHAIN_RULES", rules));
        environment.putAll(settings.web().mail().environment());
        environment.putAll(settings.web().places().environment());
        environment.put(
                "JITRACE_IDENTITY_PROVIDERS", settings.web().identityProviders().listed());
        environment.put("JITRACE_OUTBOUND_HOSTS", settings.web().outboundHosts().listed());
        settings.web().movedFrom().ifPresent(url -> environment.put("JITRACE_MOVED_FROM", url));
        settings.web().nameServer().ifPresent(server -> environment.put("JITRACE_NAME_SERVER", server));
        settings.web().monitors().address().ifPresent(address -> environment.put("JITRACE_MONITORING", address));
        environment.putAll(Map.of(
                "JITRACE_KEK_FILE", key.toString(),
                "JITRACE_PLUGINS", settings.plugins().folder().toString()));
        environment.putAll(db.environment(External.FIRST));
        furtherServers.forEach(further -> environment.putAll(further.database().environment(further.number())));
        return environment;
    }

    /** The address of the application on this machine, without a slash at the end. */
    public String url() {
        return settings.web().localUrl();
    }

    /** The address under which people open it, without a slash at the end. */
    String publicUrl() {
        return settings.web().baseUrl();
    }

    /** The application shows its demo only under a local address. */
    boolean showsDemo() {
        return settings.application().demo() && publicUrl().equals(url());
    }

    /** The file with the invitation links of operators who have not signed in yet; empty if there are none. */
    public Optional<Path> links() {
        return Optional.of(home().resolve("operators/invitations.txt")).filter(Files::exists);
    }

    public Path home() {
        return settings.home();
    }

    public RunningDatabase database() {
        return needed(database);
    }

    /** The validators that run as processes of their own. */
    public ValidatorProcesses validators() {
        return needed(validators);
    }

    public PayaraProcess server() {
        return needed(server);
    }

    public PluginJarCheckResults packs() {
        return packs;
    }

    private static <T> T needed(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("the platform is not started");
        }
        return part;
    }

    /** Completes with one line as soon as the server or the embedded database ends. Validators are restarted instead. */
    CompletableFuture<String> death() {
        CompletableFuture<String> first = new CompletableFuture<>();
        server().process().death().thenAccept(first::complete);
        if (database() instanceof EmbeddedDatabase embedded) {
            embedded.process().death().thenAccept(first::complete);
        }
        return first;
    }

    /**
     * Stops everything that runs, the server first, and releases the data folder last. Returns when all processes have ended. Any thread may call
     * it, also repeatedly.
     */
    @Override
    public void close() {
        closed = true;
        Optional.ofNullable(backups).ifPresent(ScheduledBackups::close);
        DataFolder home = folder;
        if (home != null) {
            home.stopChildren();
        }
        synchronized (this) {
            closeAll();
        }
    }

    /** True as soon as {@link #close} was called. */
    boolean closed() {
        return closed;
    }

    private synchronized void closeAll() {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception e) {
                say.accept("while stopping: " + e.getMessage());
            }
        }
    }
}
