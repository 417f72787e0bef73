package com.jitrace.app.governance;

import com.jitrace.app.goods.catalogue.ApplicantProductService;
import com.jitrace.app.goods.catalogue.MinimalProductForm;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Invitee;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.table.FieldFault;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lets an applicant follow an application, validate the domain and open the first account. There is no account yet, so the key that was shown after
 * applying is the only credential.
 */
@ApplicationScoped
public class ApplicantStatusService {
    /** The progress of an application. */
    public enum Stage {
        RECEIVED,
        PROVED,
        PROPOSED,
        ADMITTED,
        OPENED,
        DECLINED
    }

    /**
     * An application with its progress.
     *
     * @param signed number of operators who have signed its proposal
     * @param needed number of operators who must sign
     * @param loginFree whether the requested sign-in name is still free
     */
    public record Standing(BrandApplication application, Stage stage, int signed, int needed, boolean loginFree) {}

    public sealed interface Opening permits Invited, NotInvited {}

    /** @param token of the link for choosing the password */
    public record Invited(String token) implements Opening {}

    /**
     * No account was opened.
     *
     * @param code key of the text that says why
     */
    public record NotInvited(String code) implements Opening {}

    private final Databases databases;
    private final ApplicantDomainValidator applicantDomainValidator;
    private final AccountService accountService;
    private final InvitationService invitationService;
    private final ChainGateway chain;
    private final ApplicantProductService applicantProductService;

    private final ProposalRepository proposalRepository;
    private final SecretLinkService secretLinkService;
    private final ApplicationLinkHandler applicationLinkHandler;

    @Inject
    ApplicantStatusService(
            Databases databases,
            ApplicantDomainValidator applicantDomainValidator,
            AccountService accountService,
            InvitationService invitationService,
            ChainGateway chain,
            ApplicantProductService applicantProductService,
            ProposalRepository proposalRepository,
            SecretLinkService secretLinkService,
            ApplicationLinkHandler applicationLinkHandler) {
        this.applicantProductService = applicantProductService;
        this.databases = databases;
        this.applicantDomainValidator = applicantDomainValidator;
        this.accountService = accountService;
        this.invitationService = invitationService;
        this.chain = chain;

        this.proposalRepository = proposalRepository;
        this.secretLinkService = secretLinkService;
        this.applicationLinkHandler = applicationLinkHandler;
    }

    /** The application with this key; empty when there is none. */
    public Optional<Standing> look(String key) {
        return find(key).map(this::standing);
    }

    /** Tries to validate the domain now, and returns the application afterwards. */
    public Optional<Standing> prove(String key) {
        return find(key)
                .flatMap(found -> found.state() == BrandApplication.State.OPEN
                        ? applicantDomainValidator.prove(found.id())
                        : Optional.of(found))
                .map(this::standing);
    }

    /**
     * Creates the link for the first administrator of an admitted brand without an account.
     *
     * @param login another sign-in name, used only when the requested one is taken
     */
    public Opening open(String key, String login) {
        Optional<Standing> known = look(key).filter(standing -> standing.stage() == Stage.ADMITTED);
        if (known.isEmpty()) {
            return new NotInvited("application.not-admitted");
        }
        BrandApplication application = known.get().application();
        String name = known.get().loginFree() ? application.login() : login.strip();
        if (!Invitee.isLogin(name)) {
            return new NotInvited("team.login-bad");
        }
        if (!invitationService.isFree(name)) {
            return new NotInvited("team.login-taken");
        }
        return new Invited(invitationService.inviteBeside(
                organisation(application).orElseThrow(),
                ProposalExecution.firstAdministrator(name, application.contact()),
                InvitationService.BY_THE_INSTALLATION));
    }

    public List<MinimalProductForm> products(String key) {
        return undecided(key)
                .map(found -> applicantProductService.of(found.id()))
                .orElse(List.of());
    }

    /** Keeps a product for the time after the admission. Returns the faults. */
    public List<FieldFault> prepare(String key, MinimalProductForm words) {
        return undecided(key)
                .map(found -> applicantProductService.keep(found.id(), found.prefixes(), words))
                .orElseGet(() -> List.of(FieldFault.of("", "prepare.decided")));
    }

    public void removeProduct(String key, String gtin) {
        undecided(key).ifPresent(found -> applicantProductService.remove(found.id(), gtin));
    }

    private Optional<BrandApplication> undecided(String key) {
        return find(key)
                .filter(found -> found.state() == BrandApplication.State.OPEN
                        || found.state() == BrandApplication.State.PROPOSED);
    }

    private Standing standing(BrandApplication found) {
        Stage stage = switch (found.state()) {
            case OPEN -> found.provedAt() > 0 ? Stage.PROVED : Stage.RECEIVED;
            case PROPOSED -> Stage.PROPOSED;
            case ADMITTED -> hasAccount(found) ? Stage.OPENED : Stage.ADMITTED;
            case DECLINED -> Stage.DECLINED;
        };
        return new Standing(
                found,
                stage,
                databases.inControlTransaction(() -> proposalRepository.countSignatures(found.proposal())),
                chain.genesis().operatorThreshold(),
                // anyone can apply, so only an admitted brand learns whether a name exists
                found.state() != BrandApplication.State.ADMITTED || invitationService.isFree(found.login()));
    }

    private boolean hasAccount(BrandApplication admitted) {
        return organisation(admitted)
                .map(id -> !accountService.having(id, Set.of(Role.values())).isEmpty())
                .orElse(true);
    }

    /** The organisation of an admitted application. */
    private Optional<OrganisationId> organisation(BrandApplication admitted) {
        return databases.inControlTransaction(() -> proposalRepository
                .find(admitted.proposal())
                .map(proposal -> new OrganisationId(proposal.content().text("organisation"))));
    }

    private Optional<BrandApplication> find(String key) {
        return databases.inControlTransaction(() -> secretLinkService.open(key, applicationLinkHandler));
    }
}
