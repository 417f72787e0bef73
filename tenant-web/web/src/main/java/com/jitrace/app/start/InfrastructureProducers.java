package com.jitrace.app.start;

import com.jitrace.app.exchange.route.RouteFolders;
import com.jitrace.app.extension.LauncherPluginResults;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.governance.OperatorKeys;
import com.jitrace.app.organisation.background.BackgroundExecutor;
import com.jitrace.app.organisation.domainvalidation.DomainTokenDnsLookup;
import com.jitrace.app.organisation.domainvalidation.DomainTokenFileLookup;
import com.jitrace.app.organisation.domainvalidation.DomainTokenLookup;
import com.jitrace.app.organisation.factor.PasskeyRelyingParty;
import com.jitrace.app.organisation.job.JobFolder;
import com.jitrace.app.organisation.key.KeyEncryptionKey;
import com.jitrace.app.organisation.mail.MailRate;
import com.jitrace.app.organisation.mail.MailSettings;
import com.jitrace.app.organisation.mail.MailTransport;
import com.jitrace.app.organisation.signon.AllowedIdentityProviders;
import com.jitrace.app.organisation.tenancy.DatabaseDeadline;
import com.jitrace.app.organisation.tenancy.DatabaseServers;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundPolicy;
import com.jitrace.app.restore.BackupState;
import com.jitrace.app.sync.chainstatus.ChainRulesService;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.wiring.KeySeedFile;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Provides the clock, the random source and the settings to the other packages, each in the type that the package declares. */
@ApplicationScoped
public class InfrastructureProducers {
    private static final Map<String, String> DEMO_ACCOUNTS = Map.of("op1", "operator@demo", "op2", "operator-2@demo");

    private final ApplicationSettings settings;

    @Resource
    private ManagedExecutorService threads;

    @SuppressWarnings("NullAway.Init")
    InfrastructureProducers() {
        settings = ApplicationSettings.read(System::getProperty, System::getenv);
    }

    @Produces
    @Singleton
    ApplicationSettings settings() {
        return settings;
    }

    @Produces
    @Singleton
    static Clock clock() {
        return Clock.systemUTC();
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
    BackgroundExecutor backgroundExecutor() {
        return threads::execute;
    }

    @Produces
    @Singleton
    DatabaseServers databaseServers() {
        return settings.databaseServers();
    }

    @Produces
    @Singleton
    BaseUrl baseUrl() {
        return new BaseUrl(settings.baseUrl());
    }

    @Produces
    @Singleton
    MailSettings mailSettings() {
        Optional<MailTransport> files =
                settings.demo() ? Optional.of(MailTransport.into(settings.home().resolve("mail"))) : Optional.empty();
        return new MailSettings(
                settings.baseUrl(),
                settings.mailFrom(),
                settings.mailServer().or(() -> files),
                settings.mailServer().isPresent() ? settings.mailRate() : MailRate.UNLIMITED);
    }

    @Produces
    @Singleton
    AllowedIdentityProviders signOnSettings() {
        return AllowedIdentityProviders.read(settings.baseUrl(), settings.identityProviders());
    }

    @Produces
    @Singleton
    OutboundGuard outboundGuard() {
        return new OutboundGuard(OutboundPolicy.read(settings.outboundHosts(), settings.demo() && settings.loopback()));
    }

    @Produces
    @Singleton
    DemoSettings demoSettings() {
        return new DemoSettings(
                settings.demo(),
                settings.home().resolve("demo.json"),
                settings.demo() && settings.loopback(),
                settings.demoParts(),
                settings.demoParts() && settings.demoPacks());
    }

    @Produces
    @Singleton
    JobFolder jobFolder() {
        return new JobFolder(settings.home().resolve("files/jobs"));
    }

    @Produces
    @Singleton
    BackupState backupState() {
        return new BackupState(settings.home(), !settings.demo());
    }

    @Produces
    @Singleton
    RouteFolders routeFolders() {
        return new RouteFolders(settings.home().resolve("exchange"));
    }

    @Produces
    @Singleton
    LauncherPluginResults pluginReport() {
        return new LauncherPluginResults(settings.home().resolve("plugins-report.json"));
    }

    @Produces
    @Singleton
    KeyEncryptionKey keyEncryptionKey() {
        try {
            return new KeyEncryptionKey(Files.readAllBytes(settings.kekFile()));
        } catch (IOException e) {
            throw new UncheckedIOException("the key-encryption key cannot be read: " + settings.kekFile(), e);
        }
    }

    @Produces
    @Singleton
    DomainTokenLookup domainProofs() {
        DomainTokenLookup network =
                new DomainTokenDnsLookup(settings.nameServer(), new OutboundGuard(OutboundPolicy.PUBLIC_ONLY));
        return settings.demo() && settings.loopback()
                ? new DomainTokenFileLookup(settings.home().resolve("domain-proofs.csv"), network)
                : network;
    }

    @Produces
    @Singleton
    WebNode webNode(RandomGenerator random) {
        Path file = settings.home().resolve("web-node");
        try {
            if (Files.notExists(file)) {
                Path draft = file.resolveSibling("web-node.new");
                Files.writeString(draft, OrganisationId.random(random).value() + "\n");
                Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            }
            return new WebNode(Files.readString(file).strip());
        } catch (IOException e) {
            throw new UncheckedIOException("the name of this web node cannot be read or made: " + file, e);
        }
    }

    /** The operators' keys in the data folder, if there are any. The chain creates some for a new network, so it must have started. */
    @Produces
    @Singleton
    OperatorKeys operatorKeys(ChainGateway chain) {
        Map<String, OperatorKeys.Kept> keys = new TreeMap<>();
        Path folder = settings.home().resolve("operators");
        try {
            for (String name : chain.genesis().asOperators().keys().keySet()) {
                Path seed = folder.resolve(name + ".seed");
                Path account = folder.resolve(name + ".account");
                if (Files.exists(seed) && Files.notExists(account)) {
                    Files.writeString(account, settings.demo() ? DEMO_ACCOUNTS.getOrDefault(name, "") : name);
                }
                if (Files.exists(seed) && Files.exists(account)) {
                    keys.put(
                            name,
                            new OperatorKeys.Kept(
                                    KeySeedFile.read(seed),
                                    Files.readString(account).strip()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the operators' keys cannot be read: " + folder, e);
        }
        return new OperatorKeys(chain.genesis().chainId(), keys);
    }

    @Produces
    @Singleton
    ChainRulesVersion chainRules(ChainRulesService chainRulesService, ChainGateway chain) {
        return chainRulesService.atStart(
                settings.rules(), settings.demo() || chain.rulesOfPeers().isEmpty());
    }

    @Produces
    @Singleton
    DatabaseDeadline.Limit publicWait() {
        return new DatabaseDeadline.Limit(settings.publicWait());
    }
}
