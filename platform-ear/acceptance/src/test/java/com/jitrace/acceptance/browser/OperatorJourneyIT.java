package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Browser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Operators open an installation and look after their customers, and people look after their accounts. Only the empty installations have servers of their own. */
class OperatorJourneyIT {
    @RegisterExtension
    static final FreshBrand site = FreshBrand.withItems();

    @Test
    void anEmptyInstallationBehindAProxyGetsItsFirstBrand() throws IOException {
        try (PublicSite empty = PublicSite.open("day");
                Browser browser = empty.browser(site.playwright())) {
            new FirstLabelWalk(empty, browser).walk();
            new FirstDayWalk(empty, browser).walk();
            ProxyWalk visitors = new ProxyWalk(empty);
            visitors.aVisitorReadsNoEntryOfTheChain();
            visitors.twoVisitorsHaveSeparateLimits();
            visitors.aVisitorCannotInventAnAddress();
            visitors.aForgedHeaderFromAnUntrustedPeerChangesNothing();
        }
    }

    @Test
    @Tag("deep-app")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void eachKindOfPartnerDoesItsDaysWorkInAnEmptyInstallation() throws IOException {
        try (PublicSite empty = PublicSite.open("presets");
                Browser browser = empty.browser(site.playwright());
                PresetsWalk walk = new PresetsWalk(empty, browser)) {
            walk.walk();
        }
    }

    @Test
    void theProxyOfTheManualWorksOnAnyPort(@TempDir Path folder) throws IOException {
        ProxyWalk.theHostArrivesWithItsPort(folder);
    }

    @Test
    void theProxyOfTheManualLogsNoSecret(@TempDir Path folder) throws IOException {
        ProxyWalk.noSecretReachesTheLogs(folder);
    }

    @Tag("deep-app")
    @Test
    void anOperatorLooksAfterACustomer() throws IOException {
        try (Desk brand = Desk.signIn(site, "brand-admin");
                Desk operator = Desk.signIn(site, "operator")) {
            CustomerWalk walk = new CustomerWalk(site, brand, operator);
            walk.aRequestReachesTheOperatorsFirstPageAndTheGrantComesBack();
            walk.anOperatorLooksWhileTheBrandAllowsItAndSuspendsIt();
            walk.theStartPageLinksToThePrivacyNotice();
            walk.anItemIsShownWithTheLogoUnderTheBrandsNameAndTheAppStaysAtThePlatform();
        }
    }

    @Tag("deep-app")
    @Test
    void anAdministratorManagesPeopleAndKeysAndTakesAllDataAlong(@TempDir Path folder) throws Exception {
        try (Desk admin = Desk.signIn(site, "brand-admin")) {
            AccountWalk walk = new AccountWalk(site, admin);
            walk.aColleagueIsInvitedByMailReplacesThePasswordAndChoosesAnotherAddress();
            walk.aKeyIsReplacedAndRevokedAndTheLogHasIt();
            new LeavingWalk(site, admin, folder.resolve("export.zip")).walk();
        }
    }

    @Tag("deep-app")
    @Test
    void aPasskeyIsMadeUsedLostAndRecovered() throws Exception {
        try (PasskeyWalk walk = new PasskeyWalk(site, site.browser())) {
            walk.walk();
        }
    }

    @Test
    void aKnownAndAnUnknownNameGetTheSameTextAndStatus() throws IOException {
        new WrongPasswords(site).compareAnswers();
    }
}
