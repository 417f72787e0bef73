package com.jitrace.app.web.console.layout;

import com.jitrace.app.insight.stock.OrganisationFeaturesInUseQueries;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.PageAccess;
import com.jitrace.app.web.security.WebSettings;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.security.signin.ChosenTheme;
import com.jitrace.app.web.security.signin.PasskeySignIn;
import com.jitrace.app.web.security.signin.SignInFlow;
import com.jitrace.chain.gateway.ChainStandstill;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.application.FacesMessage;
import jakarta.faces.component.UIComponent;
import jakarta.faces.component.UIForm;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.primefaces.context.PrimeFacesContext;

/** Provides every console page with texts, messages and data of the request. */
@Named("shell")
@RequestScoped
public class ConsolePageContext {
    private static final String NOTICE = "jitrace.notice";

    private final CurrentUser user;
    private final SignInFlow signInFlow;
    private final OrganisationFeaturesInUseQueries organisationFeaturesInUseQueries;
    private final WebSettings settings;
    private final PasskeySignIn passkeySignIn;
    private @Nullable Texts texts;
    private String notice = "";

    @Inject
    ConsolePageContext(
            CurrentUser user,
            SignInFlow signInFlow,
            OrganisationFeaturesInUseQueries organisationFeaturesInUseQueries,
            WebSettings settings,
            PasskeySignIn passkeySignIn) {
        this.user = user;
        this.signInFlow = signInFlow;
        this.organisationFeaturesInUseQueries = organisationFeaturesInUseQueries;
        this.settings = settings;
        this.passkeySignIn = passkeySignIn;
    }

    /** A fault with the client id of its field, or "". */
    public record FormFault(String field, String sentence) {}

    public Texts text() {
        if (texts == null) {
            texts = Texts.in(signInFlow.language(request(), response()));
        }
        return texts;
    }

    /** Sets the language in a job, which has no request. */
    public void assume(Language language) {
        texts = Texts.in(language);
    }

    public Locale locale() {
        return text().language().locale();
    }

    public Language other() {
        return text().language().other();
    }

    public String say(String key, Object... values) {
        return text().say(key, values);
    }

    public String number(long count) {
        return text().number(count);
    }

    /** Items that a use case names as {@code 7F3KQ/11}, counted from 1. */
    public String items(String names) {
        return ItemNumberRange.forPeople(names, text());
    }

    /** The page on which the signed-in person moves goods. */
    public String goodsPage() {
        return PageAccess.allows(Menu.address("goods"), user.required()) ? "goods" : "supplies";
    }

    public String userName() {
        return user.who().map(SignedInUser::displayName).orElse("");
    }

    public String organisation() {
        return user.who().map(SignedInUser::organisationName).orElse("");
    }

    /** light, dark, or "" for the choice of the system. */
    public String theme() {
        return ChosenTheme.of(request(), response());
    }

    /** Why the network certifies no blocks, in this page's language. */
    public String sentence(ChainStandstill why) {
        if (why instanceof ChainStandstill.TooFewHeard few) {
            return say("standstill.heard", few.heard(), few.validators(), few.quorum());
        }
        if (why instanceof ChainStandstill.TooFewSign few) {
            return say("standstill.signing", few.signing(), few.validators(), few.quorum());
        }
        if (why instanceof ChainStandstill.Halted haltReason) {
            return say(haltReason.alone() ? "standstill.doubt-alone" : "standstill.doubt");
        }
        return say("standstill.orders");
    }

    /** Goes to another page, like "codes" or "codes?batch=7F3KQ", and shows a message there. */
    public String go(String page, String key, Object... values) {
        HttpSession session = request().getSession(true);
        session.setAttribute(NOTICE, say(key, values));
        return "/console/" + (page.contains("?") ? page.replace("?", ".xhtml?") + "&" : page + ".xhtml?")
                + "faces-redirect=true";
    }

    /** Goes to the page of a secret link. An outcome of Faces would lose the part after {@code #}. */
    public @Nullable String goToLink(SecretLinkPurpose purpose, String secret) {
        try {
            FacesContext.getCurrentInstance()
                    .getExternalContext()
                    .redirect(purpose.address(URLEncoder.encode(secret, StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return null;
    }

    /** The same, and shows a message there. */
    public @Nullable String goToLink(SecretLinkPurpose purpose, String secret, String key) {
        request().getSession(true).setAttribute(NOTICE, say(key));
        return goToLink(purpose, secret);
    }

    /** The secret of the link that opened this page, or "". */
    public String linkSecret() {
        return parameter("secret");
    }

    /** The message for this page. It is removed from the session, but stays available for this request. */
    public String notice() {
        HttpSession session = request().getSession(false);
        if (session != null && session.getAttribute(NOTICE) instanceof String sentence) {
            session.removeAttribute(NOTICE);
            notice = sentence;
        }
        return notice;
    }

    /** Shows a fault on this page and stays there. */
    public @Nullable String refuse(String sentence) {
        FacesContext.getCurrentInstance()
                .addMessage(null, new FacesMessage(FacesMessage.SEVERITY_ERROR, sentence, sentence));
        return null;
    }

    /** Shows a fault at a field of the form that was sent, and above the form with a link to the field. */
    public @Nullable String refuseAt(String field, String sentence) {
        FacesContext faces = FacesContext.getCurrentInstance();
        UIComponent form = UIComponent.getCurrentComponent(faces);
        while (!(form instanceof UIForm)) {
            form = form.getParent();
        }
        UIComponent input = field.matches("[\\w-]+") ? form.findComponent(field) : null;
        faces.addMessage(
                input == null ? null : input.getClientId(faces),
                new FacesMessage(FacesMessage.SEVERITY_ERROR, sentence, sentence));
        return null;
    }

    public List<FormFault> faults() {
        FacesContext faces = FacesContext.getCurrentInstance();
        List<FormFault> all = new ArrayList<>();
        faces.getClientIdsWithMessages()
                .forEachRemaining(field -> faces.getMessageList(field)
                        .forEach(message -> all.add(new FormFault(field == null ? "" : field, message.getSummary()))));
        return all;
    }

    public String minute(long millis) {
        return MinuteFormat.of(millis, zone());
    }

    /** The organisation's time zone. */
    public ZoneId zone() {
        return organisationFeaturesInUseQueries.profile().zone();
    }

    /** The nonce of PrimeFaces for the forms of open pages. Other pages read it from the view scope, which needs a session. */
    public String nonce() {
        return PrimeFacesContext.getCspState(FacesContext.getCurrentInstance()).getNonce();
    }

    /** A parameter of this request, or "". */
    public String parameter(String name) {
        String value = request().getParameter(name);
        return value == null ? "" : value;
    }

    /** The client's IP address. */
    public String address() {
        return ClientAddress.of(request());
    }

    /** The public address of this site for links, without a trailing slash. */
    public String site() {
        return settings.baseUrl().toString();
    }

    public String signOut() {
        signInFlow.signOut(request(), response());
        return "/console/signin.xhtml?faces-redirect=true";
    }

    /** Goes to the page that the signed-in person sees first. */
    public String start() {
        return Menu.start(user.required(), organisationFeaturesInUseQueries.profile()) + "?faces-redirect=true";
    }

    @Nullable
    String signInWithPasskey(String answer) {
        return passkeySignIn.signIn(request(), response(), answer) ? start() : refuse(say("factors.passkey-refused"));
    }

    Optional<String> signIn(String name, String password) {
        SignInFlow.Outcome outcome = signInFlow.signIn(request(), response(), name, password);
        if (outcome instanceof SignInFlow.Welcome) {
            return Optional.of(start());
        }
        refuse(outcome instanceof SignInFlow.Wait wait ? say("signin.wait", wait.seconds()) : say("signin.wrong"));
        return Optional.empty();
    }

    private static HttpServletRequest request() {
        return (HttpServletRequest)
                FacesContext.getCurrentInstance().getExternalContext().getRequest();
    }

    private static HttpServletResponse response() {
        return (HttpServletResponse)
                FacesContext.getCurrentInstance().getExternalContext().getResponse();
    }
}
