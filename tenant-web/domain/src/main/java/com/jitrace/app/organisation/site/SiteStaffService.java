package com.jitrace.app.organisation.site;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says at which site a person works. A clerk at a shop may sell there, so only an administrator decides it. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class SiteStaffService {
    private final UnitOfWork unitOfWork;
    private final TeamService teamService;
    private final SiteFinder siteFinder;
    private final SecurityLog log;
    private final SiteRepository siteRepository;

    @Inject
    SiteStaffService(
            UnitOfWork unitOfWork,
            TeamService teamService,
            SiteFinder siteFinder,
            SecurityLog log,
            SiteRepository siteRepository) {
        this.unitOfWork = unitOfWork;
        this.teamService = teamService;
        this.siteFinder = siteFinder;
        this.log = log;
        this.siteRepository = siteRepository;
    }

    /** The people who can be given a site; none for a person who is no administrator. */
    public List<TeamService.Member> candidates() {
        return teamService.mayLead() ? active() : List.of();
    }

    private List<TeamService.Member> active() {
        return teamService.members().stream()
                .filter(member -> !member.disabled())
                .toList();
    }

    /** By the id of the site. */
    public Map<String, List<TeamService.Member>> staff() {
        Map<String, String> siteOf = unitOfWork.inTransaction(siteRepository::siteIdsByAccount);
        return active().stream()
                .filter(member -> siteOf.containsKey(member.id()))
                .collect(Collectors.groupingBy(member -> siteOf.getOrDefault(member.id(), "")));
    }

    /**
     * False when the organisation has no such person, or no such open site.
     *
     * @param site its id or GLN; "" takes the person from his or her site
     */
    public boolean assign(String account, String site) {
        SignedInUser admin = teamService.leader();
        Optional<TeamService.Member> member =
                active().stream().filter(one -> one.id().equals(account)).findFirst();
        Optional<Site> found = siteFinder.open(admin.organisation(), site);
        if (member.isEmpty() || (found.isEmpty() && !site.isEmpty())) {
            return false;
        }
        unitOfWork.inTransaction(() -> {
            found.ifPresentOrElse(
                    one -> siteRepository.assignStaff(account, one.id()), () -> siteRepository.removeStaff(account));
            return true;
        });
        log.record(
                admin,
                SecurityEvent.Kind.SITE,
                member.get().login() + " " + found.map(Site::name).orElse("-"));
        return true;
    }
}
