package com.jitrace.app.testing;

import com.jitrace.app.exchange.route.RouteFolders;
import com.jitrace.app.extension.LauncherPluginResults;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.governance.OperatorKeys;
import com.jitrace.app.organisation.account.SignedInPrincipal;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.background.BackgroundExecutor;
import com.jitrace.app.organisation.domainvalidation.DomainTokenLookup;
import com.jitrace.app.organisation.factor.PasskeyRelyingParty;
import com.jitrace.app.organisation.job.JobFolder;
import com.jitrace.app.organisation.key.KeyEncryptionKey;
import com.jitrace.app.organisation.mail.MailRate;
import com.jitrace.app.organisation.mail.MailSettings;
import com.jitrace.app.organisation.mail.SmtpServer;
import com.jitrace.app.organisation.mail.SmtpTransport;
import com.jitrace.app.organisation.signon.AllowedIdentityProviders;
import com.jitrace.app.organisation.signon.FakeProvider;
import com.jitrace.app.organisation.tenancy.DatabaseDeadline;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.restore.BackupState;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.security.enterprise.SecurityContext;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.security.Principal;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Provides what com.jitrace.app.start provides in the product. */
@ApplicationScoped
class Provided {
    static final String OPERATOR_LOGIN = "operator@test";
    private static final Path FOLDER = TestApplication.FOLDER.resolve("files");

    private final ManualClock clock = new ManualClock();
    private final TestChain chain = new TestChain(clock);
    private final ThreadLocal<SignedInUser> signedIn = new ThreadLocal<>();

    TestChain chain() {
        return chain;
    }

    ManualClock clock() {
        return clock;
    }

    /** Sets the user for this thread. */
    void signIn(SignedInUser who) {
        signedIn.set(who);
    }

    void signOut() {
        signedIn.remove();
    }

    @Produces
    @Singleton
    Clock time() {
        return clock;
    }

    @Produces
    @Singleton
    ChainGateway gateway() {
        return chain.gateway();
    }

    @Produces
    @Singleton
    static PasskeyRelyingParty passkeySite(BaseUrl site) {
        return PasskeyRelyingParty.of(site.value());
    }

    @Produces
    @Singleton
    static RandomGenerator chance() {
        return new SecureRandom();
    }

    @Produces
    @Singleton
    static BackgroundExecutor background() {
        return Runnable::run;
    }

    /** Replaces the server's security context; it has only the principal of the request. */
    @Produces
    @ApplicationScoped
    SecurityContext securityContext() {
        return (SecurityContext) Proxy.newProxyInstance(
                SecurityContext.class.getClassLoader(),
                new Class<?>[] {SecurityContext.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("getPrincipalsByType")) {
                        return Optional.ofNullable(signedIn.get())
                                .<Set<? extends Principal>>map(who -> Set.of(new SignedInPrincipal(who)))
                                .orElse(Set.of());
                    }
                    throw new UnsupportedOperationException(method.getName());
                });
    }

    @Produces
    @Singleton
    static BaseUrl baseUrl() {
        return new BaseUrl("https://id.test.example");
    }

    @Produces
    @Singleton
    static SmtpServer mailServer() {
        return new SmtpServer();
    }

    @Produces
    @Singleton
    static MailSettings mailSettings(BaseUrl site, SmtpServer server) {
        return new MailSettings(
                site.value(),
                "trace@test.example",
                Optional.of(new SmtpTransport(server.url(), URI.create(site.value()), "", "")),
                MailRate.UNLIMITED);
    }

    @Produces
    @Singleton
    static FakeProvider identityProvider() throws Exception {
        return new FakeProvider();
    }

    @Produces
    @Singleton
    static AllowedIdentityProviders signOnSettings(BaseUrl site, FakeProvider provider) {
        return AllowedIdentityProviders.read(site.value(), provider.issuer());
    }

    @Produces
    @Singleton
    static OutboundGuard outboundGuard() {
        return TestReceiver.guard();
    }

    @Produces
    @Singleton
    static JobFolder jobFolder() {
        return new JobFolder(FOLDER.resolve("jobs"));
    }

    @Produces
    @Singleton
    static BackupState backupState() {
        return new BackupState(FOLDER, false);
    }

    @Produces
    @Singleton
    static RouteFolders routeFolders() {
        return new RouteFolders(FOLDER.resolve("exchange"));
    }

    @Produces
    @Singleton
    static LauncherPluginResults pluginReport() {
        return new LauncherPluginResults(FOLDER.resolve("plugins-report.json"));
    }

    @Produces
    @Singleton
    static KeyEncryptionKey keyEncryptionKey() {
        return new KeyEncryptionKey(new byte[32]);
    }

    @Produces
    @Singleton
    static DomainTokenLookup domainProofs() {
        return (domain, token) ->
                Optional.of(DomainTokenLookup.Found.DNS).filter(found -> !domain.startsWith("no-token."));
    }

    @Produces
    @Singleton
    static WebNode webNode(RandomGenerator random) {
        return new WebNode(OrganisationId.random(random).value());
    }

    @Produces
    @Singleton
    static OperatorKeys operatorKeys(ChainGateway chain) {
        return new OperatorKeys(
                chain.genesis().chainId(),
                Map.of(TestChain.OPERATOR, new OperatorKeys.Kept(TestChain.OPERATOR_KEY, OPERATOR_LOGIN)));
    }

    @PreDestroy
    void close() {
        chain.close();
    }

    @Produces
    @Singleton
    static ChainRulesVersion chainRules() {
        return ChainRulesVersion.NEWEST;
    }

    /** Longer than in the product, so that a busy machine fails no test. */
    @Produces
    @Singleton
    static DatabaseDeadline.Limit publicWait() {
        return new DatabaseDeadline.Limit(Duration.ofMinutes(1));
    }
}
