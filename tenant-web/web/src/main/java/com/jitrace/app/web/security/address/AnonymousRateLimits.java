package com.jitrace.app.web.security.address;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;

/** Limits how often clients that are not signed in can try something, by their address prefix. */
@ApplicationScoped
public class AnonymousRateLimits {
    private static final int WRONG_SIGN_INS_FREE = 30;
    private static final int APPLICATIONS_FREE = 10;
    private static final int LINKS_FREE = 30;
    private static final int PROOFS_FREE = 10;
    private static final int REPORTS_FREE = 5;
    private static final int PAPERS_FREE = 20;
    private static final int SHELVES_FREE = 30;
    private static final int SIGN_ON_STEPS_A_MINUTE = 300;
    private static final int STATUS_LISTS_A_MINUTE = 600;
    private static final int SHELF_WRITES_A_MINUTE = 120;
    private static final int MAIL_ADDRESSES_AN_HOUR = 100;
    private static final int SHELF_GROWTH_CHARACTERS_A_DAY = 8 << 20;

    private final IpAddressBackoff signIns;
    private final IpAddressBackoff applications;
    private final IpAddressBackoff links;
    private final IpAddressBackoff proofs;
    private final IpAddressBackoff reports;
    private final IpAddressBackoff papers;
    private final IpAddressBackoff shelves;
    private final NetworkRateAllowance signOns;
    private final NetworkRateAllowance statusLists;
    private final NetworkRateAllowance shelfWrites;
    private final NetworkRateAllowance mailAddresses;
    private final NetworkRateAllowance shelfGrowth;

    @Inject
    public AnonymousRateLimits(Clock clock) {
        signIns = new IpAddressBackoff(clock, WRONG_SIGN_INS_FREE);
        applications = new IpAddressBackoff(clock, APPLICATIONS_FREE);
        links = new IpAddressBackoff(clock, LINKS_FREE);
        proofs = new IpAddressBackoff(clock, PROOFS_FREE);
        reports = new IpAddressBackoff(clock, REPORTS_FREE);
        papers = new IpAddressBackoff(clock, PAPERS_FREE);
        shelves = new IpAddressBackoff(clock, SHELVES_FREE);
        signOns = new NetworkRateAllowance(clock, SIGN_ON_STEPS_A_MINUTE, Duration.ofMinutes(1));
        statusLists = new NetworkRateAllowance(clock, STATUS_LISTS_A_MINUTE, Duration.ofMinutes(1));
        shelfWrites = new NetworkRateAllowance(clock, SHELF_WRITES_A_MINUTE, Duration.ofMinutes(1));
        mailAddresses = new NetworkRateAllowance(clock, MAIL_ADDRESSES_AN_HOUR, Duration.ofHours(1));
        shelfGrowth = new NetworkRateAllowance(clock, SHELF_GROWTH_CHARACTERS_A_DAY, Duration.ofDays(1));
    }

    public IpAddressBackoff signIns() {
        return signIns;
    }

    /** Counts an application from this address; returns the seconds to wait when there were too many, else 0. */
    public long apply(String address) {
        return take(applications, address);
    }

    /** Counts the use of an invitation or password link from this address; returns the seconds to wait, or 0. */
    public long useLink(String address) {
        return take(links, address);
    }

    /** Counts an attempt to validate a domain that this address requests; returns the seconds to wait, or 0. */
    public long lookForProof(String address) {
        return take(proofs, address);
    }

    /** Counts a consumer's report from this address; returns the seconds to wait, or 0. */
    public long report(String address) {
        return take(reports, address);
    }

    /** Counts a report PDF or certificate created for this address; returns the seconds to wait, or 0. */
    public long drawPaper(String address) {
        return take(papers, address);
    }

    /** Counts a new shelf of an owner at this address; returns the seconds to wait, or 0. */
    public long makeShelf(String address) {
        return take(shelves, address);
    }

    /** Counts a write of a shelf and the characters by which it grows; returns the seconds to wait, or 0. */
    public long writeShelf(String address, int growth) {
        long wait = shelfWrites.take(address, 1);
        return wait > 0 || growth <= 0 ? wait : shelfGrowth.take(address, growth);
    }

    /** Counts a mail address that an owner gives for an item; returns the seconds to wait, or 0. */
    public long giveMailAddress(String address) {
        return mailAddresses.take(address, 1);
    }

    /** Counts a way to or from an identity provider; returns the seconds to wait, or 0. */
    public long signOn(String address) {
        return signOns.take(address, 1);
    }

    /** Counts a status list, which may have to be signed; returns the seconds to wait, or 0. */
    public long readStatusList(String address) {
        return statusLists.take(address, 1);
    }

    private static long take(IpAddressBackoff delay, String address) {
        long wait = delay.waitSeconds(address);
        if (wait == 0) {
            delay.tried(address);
        }
        return wait;
    }
}
