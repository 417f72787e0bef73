package com.jitrace.app.testing;

import com.jitrace.app.consumer.scananalysis.CheckCountWorker;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.tenancy.DatabaseProvisioner;
import com.jitrace.app.organisation.tenancy.DatabaseServers;
import com.jitrace.app.organisation.tenancy.DatabaseUpgrader;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.DueOrganisationWorker;
import com.jitrace.app.sync.outbox.OutboxSender;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.placement.DatabaseServerList;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceUnit;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.jboss.weld.injection.spi.JpaInjectionServices;
import org.jboss.weld.injection.spi.ResourceReference;
import org.jboss.weld.injection.spi.ResourceReferenceFactory;
import org.jspecify.annotations.Nullable;

/**
 * All use cases of this module without a server. The first test that needs it starts it, and it stops with the process. There are no background
 * threads: {@link #settle()} does their work.
 */
public final class TestApplication {
    /** For the database and the files; the build runs tests in two processes and gives each its own. */
    static final Path FOLDER =
            Path.of("target", System.getProperty("jitrace.test.fork", "")).toAbsolutePath();

    private static final int ROUNDS_MAX = 100;
    private static @Nullable TestApplication running;

    private final TestDatabase database;
    private final WeldContainer beans;
    private final Set<OrganisationId> shared = ConcurrentHashMap.newKeySet();
    private final Set<OrganisationId> left = ConcurrentHashMap.newKeySet();

    private TestApplication() {
        Logger.getLogger("").setLevel(Level.WARNING);
        database = new TestDatabase(new TestTransactions());
        beans = new Weld()
                .skipShutdownHook()
                .addBeanClasses(Provided.class, TestRule.class)
                .addExtension(new Logins(database.servers()))
                .addServices(Units.on(database))
                .initialize();
        the(DatabaseProvisioner.class).provisionControl();
        the(DatabaseUpgrader.class).begin();
    }

    /** The only instance in this process. */
    public static synchronized TestApplication running() {
        if (running == null) {
            TestApplication started = new TestApplication();
            Runtime.getRuntime().addShutdownHook(new Thread(started::close));
            running = started;
        }
        return running;
    }

    static synchronized Optional<TestApplication> ifRunning() {
        return Optional.ofNullable(running);
    }

    /** Keeps an organisation present after the test class that made it. */
    void share(OrganisationId organisation) {
        shared.add(organisation);
    }

    /** Otherwise {@link #settle()} and {@link #upkeep()} would work for each organisation of each earlier test. The operators stay. */
    public void leaveOrganisations() {
        the(OrganisationDirectory.class).all().stream()
                .filter(one -> one.kind() != Organisation.Kind.OPERATOR && !shared.contains(one.id()))
                .forEach(one -> left.add(one.id()));
        if (!left.isEmpty()) {
            Sql forgetDueTimes = Sql.of(
                    "DELETE FROM organisation_activity WHERE organisation_id IN (?)",
                    left.stream().map(OrganisationId::value).toList());
            TestSessions.inControlTransaction(forgetDueTimes::update);
        }
    }

    /** Whether {@link #settle()} works for this organisation. */
    private boolean isPresent(OrganisationId organisation) {
        return !left.contains(organisation);
    }

    private void close() {
        beans.shutdown();
        database.close();
    }

    /** The bean of this type. */
    public <T> T the(Class<T> type) {
        return beans.select(type).get();
    }

    /** A connection to the first database server, as the commands of the launcher have it. */
    public Connection connectAsAdministrator() throws SQLException {
        return DatabaseAdminAccess.to(database.first()).connect();
    }

    public DatabaseServerList firstServerAsAdministrator() {
        return new DatabaseServerList(DatabaseAdminAccess.to(database.first()), List.of());
    }

    /** Adds database server 2 until the result is closed. */
    public SecondServer addSecondServer() throws IOException {
        return new SecondServer(database);
    }

    /** Drops what a restart would drop: the keys of batches, and the positions of read models. */
    public void forgetCaches() throws ClassNotFoundException {
        for (String bean : List.of("goods.code.BatchCache", "sync.projection.ReadModelFollower")) {
            beans.destroy(the(Class.forName("com.jitrace.app." + bean)));
        }
    }

    /** Loads what this node needs to warn without a database. The turn's own clock stands still, so it loads all that are due. */
    public void loadWarnings() throws ClassNotFoundException, InterruptedException {
        ((BackgroundWork) the(Class.forName("com.jitrace.app.consumer.availability.OutageItemWarningLoadWorker")))
                .takeTurn(new WorkTurn(WorkRunner.INSTALLATION, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC)));
    }

    public ManualClock clock() {
        return the(Provided.class).clock();
    }

    /** Runs work like a request of a signed-in user. Events are delivered before and after it. */
    public <T> T as(SignedInUser who, Supplier<T> work) {
        deliverEvents();
        T result;
        try (Request request = request()) {
            request.signIn(who);
            result = work.get();
        }
        deliverEvents();
        return result;
    }

    /** Begins a request of a visitor on this thread. */
    public Request request() {
        return new Request();
    }

    /** What a server keeps for one request: its beans and its user. */
    public final class Request implements AutoCloseable {
        private final RequestContextController context = the(RequestContextController.class);
        private final boolean opened = context.activate();

        private Request() {}

        public void signIn(SignedInUser who) {
            if (!isPresent(who.organisation())) {
                throw new IllegalStateException(
                        who.organisationName() + " belongs to a finished test class; make it shared()");
            }
            the(Provided.class).signIn(who);
        }

        @Override
        public void close() {
            if (opened) {
                context.deactivate();
            }
            the(Provided.class).signOut();
        }
    }

    public DatabaseWork workSoFar() {
        return database.workSoFar();
    }

    /** Runs work and returns what it cost the database. No other thread may use the application meanwhile. */
    public DatabaseWork count(Runnable work) {
        DatabaseWork before = database.workSoFar();
        work.run();
        return database.workSoFar().minus(before);
    }

    /** Settles, and lets a second pass: the state is proved at a published checkpoint, which comes once a second. */
    public void settleAndPublish() {
        settle();
        clock().move(Duration.ofSeconds(1));
        certify();
    }

    /** Lets the chain make a block of what was submitted, and projects nothing. */
    public void certify() {
        the(Provided.class).chain().advance();
    }

    /** Works until nothing is left to do: runs jobs, signs and certifies decisions, and projects them. */
    public void settle() {
        for (int round = 0; round < ROUNDS_MAX; round++) {
            boolean moving = work();
            moving |= deliverEvents();
            for (Organisation organisation : the(OrganisationDirectory.class).all()) {
                moving |=
                        isPresent(organisation.id()) && the(OutboxSender.class).round(organisation.id());
            }
            if (!moving) {
                return;
            }
            certify();
            the(Projector.class).round();
            if (!the(Projector.class).behind().isEmpty()) {
                throw new IllegalStateException("a read model stays behind; the log has the reason");
            }
        }
        throw new IllegalStateException("still moving after " + ROUNDS_MAX + " rounds");
    }

    /** Runs the scheduled tasks that are due, and returns the organisations that were looked at. */
    public List<OrganisationId> upkeep() {
        List<OrganisationId> all = new ArrayList<>();
        while (all.addAll(the(DueOrganisationWorker.class).wakeSome())) {
            while (takeTurn(WorkKind.CHORES)) {
                // the next one
            }
            deliverEvents();
        }
        return all;
    }

    /** Writes the counted checks and delivers the events that were published; true if there were any. */
    public boolean deliverEvents() {
        try {
            boolean any = false;
            while (the(CheckCountWorker.class).writeNext(0) || takeTurn(WorkKind.EVENTS)) {
                any = true;
            }
            return any;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted at an event", e);
        }
    }

    /** Sends the messages of webhooks that are due; retries become due by {@link #upkeep}. */
    public void sendWebhooks() {
        while (takeTurn(WorkKind.WEBHOOKS)) {
            deliverEvents();
        }
    }

    /** Takes one turn of background work on this thread; false if none is due. */
    public boolean takeTurn(WorkKind kind) {
        return the(WorkRunner.class).runNext(kind).isPresent();
    }

    /** Works until all EPCIS tasks are idle or wait for the chain; true if anything was done. */
    public boolean advanceEpcis() {
        return advance(WorkKind.EPCIS);
    }

    private boolean advance(WorkKind kind) {
        WorkRunner runner = the(WorkRunner.class);
        runner.wakeParked(kind);
        return Stream.generate(() -> runner.runNext(kind))
                .takeWhile(Optional::isPresent)
                .toList()
                .contains(Optional.of(NextWorkTurn.AT_ONCE));
    }

    private boolean work() {
        boolean captured = advanceEpcis();
        boolean supplied = advance(WorkKind.SUPPLIES);
        return takeTurn(WorkKind.JOBS) || captured || supplied;
    }

    /** Provides the administrators' logins, which exist before the beans. */
    private record Logins(DatabaseServers servers) implements Extension {
        void add(@Observes AfterBeanDiscovery found) {
            found.addBean().types(DatabaseServers.class).scope(Singleton.class).createWith(context -> servers);
        }
    }

    /** Injects the factories for {@code @PersistenceUnit} like a server. They are created before the beans, because Hibernate would wait for them. */
    private record Units(Map<String, EntityManagerFactory> units) implements JpaInjectionServices {
        static Units on(TestDatabase database) {
            return new Units(Map.of(
                    "control", database.unit("control"),
                    "organisation", database.unit("organisation")));
        }

        @Override
        public ResourceReferenceFactory<EntityManagerFactory> registerPersistenceUnitInjectionPoint(
                InjectionPoint point) {
            EntityManagerFactory unit = Objects.requireNonNull(units.get(
                    point.getAnnotated().getAnnotation(PersistenceUnit.class).unitName()));
            return () -> new ResourceReference<>() {
                @Override
                public EntityManagerFactory getInstance() {
                    return unit;
                }

                @Override
                public void release() {
                    unit.close();
                }
            };
        }

        @Override
        public ResourceReferenceFactory<EntityManager> registerPersistenceContextInjectionPoint(InjectionPoint point) {
            throw new UnsupportedOperationException("the product opens its sessions itself");
        }

        @Override
        public void cleanup() {
            // each reference closes its own factory
        }
    }
}
