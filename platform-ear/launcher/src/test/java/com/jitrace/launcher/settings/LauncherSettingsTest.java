package com.jitrace.launcher.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LauncherSettingsTest {
    private static final Map<String, String> EXTERNAL = Map.of(
            "JITRACE_DB_URL", "jdbc:mysql://db.example:3306/",
            "JITRACE_DB_USER", "app",
            "JITRACE_DB_PASSWORD", "pool-secret",
            "JITRACE_DB_ADMIN_USER", "admin",
            "JITRACE_DB_ADMIN_PASSWORD", "admin-secret");

    @Test
    void withoutAnySettingEverythingIsOnThisMachine() {
        LauncherSettings settings = from(Map.of("JITRACE_ROOT", "/r"));
        assertThat(settings.home()).isEqualTo(Path.of("/r/work"));
        assertThat(settings.plugins().folder()).isEqualTo(Path.of("/r/work/plugins"));
        assertThat(settings.web().baseUrl()).isEqualTo("http://127.0.0.1:8080");
        assertThat(settings.web().loopback()).isTrue();
        assertThat(settings.database()).isInstanceOf(LauncherSettings.DatabaseChoice.Embedded.class);
    }

    @Test
    void thePublicAddressIsAName() {
        assertThat(from(Map.of("JITRACE_BASE_URL", "https://trace.example.com/"))
                        .web()
                        .baseUrl())
                .isEqualTo("https://trace.example.com");
        for (String wrong : List.of("trace.example.com", "https://trace.example.com/app", "ftp://x", "https://")) {
            assertThatThrownBy(() -> from(Map.of("JITRACE_BASE_URL", wrong)))
                    .as(wrong)
                    .hasMessageContaining("JITRACE_BASE_URL must look like");
        }
    }

    @Test
    void proxiesAreAddressesAndNetworks() {
        assertThat(from(Map.of()).web().proxies().networks()).isEmpty();
        LauncherSettings settings = from(Map.of("JITRACE_PROXIES", "127.0.0.1, 10.1.0.0/16,::1,2001:db8::/32"));
        assertThat(settings.web().proxies()).hasToString("127.0.0.1,10.1.0.0/16,::1,2001:db8::/32");
        assertThat(settings.web().on(1).proxies()).isEqualTo(settings.web().proxies());
        assertThat(String.join("\n", settings.lines())).contains("behind 127.0.0.1,10.1.0.0/16");
    }

    /** The application's TrustedProxiesTest has the same values. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "proxy.example",
                "localhost",
                "127.0.0.1,",
                "127.0.0.1 10.0.0.1",
                "127.1",
                "10.0.0.0/33",
                "0.0.0.0/0",
                "10.0.0.0/08",
                "10.0.0.0/",
                "::1/129",
                "[::1]",
                "fe80::1%eth0",
                "10.0.0.256",
                "*"
            })
    void aWrongProxyIsRefusedWithWhatToWrite(String wrong) {
        assertThatThrownBy(() -> from(Map.of("JITRACE_PROXIES", wrong)))
                .isInstanceOf(StartFailedException.class)
                .hasMessageContaining("JITRACE_PROXIES must be addresses or networks")
                .hasMessageContaining("127.0.0.1,10.1.2.0/24");
    }

    @Test
    void headersWithARegionNeedAProxy() {
        assertThatThrownBy(() -> from(Map.of("JITRACE_REGION_HEADERS", "X-Region")))
                .hasMessageContaining("name yours in JITRACE_PROXIES");
        assertThatThrownBy(() -> from(Map.of("JITRACE_REGION_HEADERS", "A,B,C", "JITRACE_PROXIES", "::1")))
                .hasMessageContaining("JITRACE_REGION_HEADERS must name one header");
        LauncherSettings settings = from(Map.of("JITRACE_REGION_HEADERS", "Country,Region", "JITRACE_PROXIES", "::1"));
        assertThat(settings.web().places().environment()).containsEntry("JITRACE_REGION_HEADERS", "Country,Region");
    }

    @Test
    void noSecretIsPrinted() {
        LauncherSettings settings = from(EXTERNAL);
        assertThat(String.join("\n", settings.lines()) + settings)
                .contains("db.example", "admin", "app")
                .doesNotContain("pool-secret", "admin-secret");
        assertThat(((External) settings.database()).pool().password()).isEqualTo("pool-secret");
    }

    @Test
    void anExternalDatabaseNeedsEveryLogin() {
        Map<String, String> incomplete = new HashMap<>(EXTERNAL);
        incomplete.remove("JITRACE_DB_ADMIN_PASSWORD");
        assertThatThrownBy(() -> from(incomplete)).hasMessageContaining("JITRACE_DB_ADMIN_PASSWORD");
    }

    @Test
    void whoVouchesForADatabaseIsAFileOfThisMachine() {
        assertThat(((External) from(EXTERNAL).database()).authorities()).isEmpty();
        Map<String, String> vouched = new HashMap<>(EXTERNAL);
        vouched.put("JITRACE_ROOT", "/r");
        vouched.put("JITRACE_DB_CA", "db/ca.pem");
        LauncherSettings settings = from(vouched);
        assertThat(((External) settings.database()).authorities()).contains(Path.of("/r/db/ca.pem"));
        assertThat(String.join("\n", settings.lines())).contains("vouched for by /r/db/ca.pem");
    }

    @Test
    void aNewInstallationHasTwoOperatorsUnlessSomebodySaysOtherwise() {
        LauncherSettings.Governance usual = from(Map.of()).application().governance();
        assertThat(usual)
                .isEqualTo(new LauncherSettings.Governance(
                        2, "Platform operators", usual.origin(), true, Optional.empty()));
        assertThat(from(Map.of(
                                "JITRACE_CHAIN_OPERATORS",
                                "5",
                                "JITRACE_OPERATOR_NAME",
                                "Registry",
                                "JITRACE_CHAIN_ORIGIN",
                                "registry.example/chain"))
                        .application()
                        .governance())
                .isEqualTo(new LauncherSettings.Governance(
                        5, "Registry", "registry.example/chain", true, Optional.empty()));
    }

    @Test
    void aPublicAddressWithTlsTrustsTheProxyOnThisMachineAndNeedsAnyOtherNamed() {
        Map<String, String> tls = new HashMap<>(Map.of("JITRACE_BASE_URL", "https://trace.example.com"));
        assertThat(from(Map.of()).web().proxies().networks()).isEmpty();
        assertThat(from(tls).web().proxies().networks()).containsExactly("127.0.0.1", "::1");

        tls.put("JITRACE_BIND", "0.0.0.0");
        assertThatThrownBy(() -> from(tls)).hasMessageContaining("JITRACE_PROXIES must name the proxy");

        tls.put("JITRACE_PROXIES", "10.1.2.3");
        assertThat(from(tls).web().proxies().networks()).containsExactly("10.1.2.3");
    }

    @Test
    void aRealChainHasANameOfItsOwn() {
        assertThat(origin(Map.of("JITRACE_DEMO", "true"))).isEqualTo("jitrace.local/demo");
        assertThat(origin(Map.of())).startsWith("jitrace.local/").isNotEqualTo(origin(Map.of()));
        assertThat(origin(Map.of("JITRACE_BASE_URL", "https://trace.example.com:8443")))
                .isEqualTo("trace.example.com");
        assertThatThrownBy(() -> origin(Map.of("JITRACE_CHAIN_ORIGIN", "https://x y")))
                .hasMessageContaining("JITRACE_CHAIN_ORIGIN must look like");
    }

    private static String origin(Map<String, String> given) {
        return from(given).application().governance().origin();
    }

    @Test
    void furtherOptionsOfTheJvmAreSeparatedBySpaces() {
        assertThat(from(Map.of()).application().jvmOptions()).isEmpty();
        assertThat(from(Map.of("JITRACE_JVM_OPTIONS", " -Xss1m  -XX:+UseSerialGC "))
                        .application()
                        .jvmOptions())
                .containsExactly("-Xss1m", "-XX:+UseSerialGC");
    }

    @Test
    void validatorsBesideTheApplicationAreSetByTheirShortNameToo() {
        assertThat(from(Map.of()).application().validators()).isEqualTo(1);
        assertThat(from(Map.of("VALIDATORS", "4")).application().validators()).isEqualTo(4);
        assertThat(from(Map.of("JITRACE_ROOT", "/r")).application().chainJar())
                .isEqualTo(Path.of("/r/chain-ejb/target/chain.jar"));
    }

    @Test
    void aWrongValueNamesItsSetting() {
        for (Map<String, String> wrong : List.of(
                Map.of("JITRACE_PORT", "http"),
                Map.of("JITRACE_PORT", "70000"),
                Map.of("JITRACE_DEMO", "yes"),
                Map.of("JITRACE_VALIDATORS", "0"),
                Map.of("JITRACE_VALIDATORS", "3"),
                Map.of("JITRACE_VALIDATORS", "8"),
                Map.of("JITRACE_CHAIN_OPERATORS", "0"),
                Map.of("JITRACE_CHAIN_OPERATORS", "10"),
                Map.of("JITRACE_OPERATOR_NAME", " "),
                Map.of("JITRACE_HEAP_MB", "16"),
                Map.of("JITRACE_JVM_OPTIONS", "-Xss1m org.example.Main"),
                Map.of("JITRACE_PLUGINS_KEY", "abc"))) {
            String name = wrong.keySet().iterator().next();
            assertThatThrownBy(() -> from(wrong)).hasMessageContaining(name);
        }
        Map<String, String> url = new HashMap<>(EXTERNAL);
        url.put("JITRACE_DB_URL", "jdbc:mysql://db.example/mydb?useSSL=true");
        assertThatThrownBy(() -> from(url)).hasMessageContaining("JITRACE_DB_URL");
    }

    @Test
    void unsignedPluginsAreAcceptedByDefaultOnlyWithDemoData() {
        assertThat(from(Map.of()).plugins().unsigned()).isFalse();
        assertThat(from(Map.of("JITRACE_DEMO", "true")).plugins().unsigned()).isTrue();
        assertThat(from(Map.of("JITRACE_DEMO", "true", "JITRACE_PLUGINS_UNSIGNED", "false"))
                        .plugins()
                        .unsigned())
                .isFalse();
    }

    private static LauncherSettings from(Map<String, String> settings) {
        return LauncherSettings.from(name -> settings.getOrDefault(name, ""));
    }
}
