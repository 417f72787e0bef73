package com.jitrace.app.web.console.account;

import com.google.zxing.WriterException;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.factor.PasskeyRelyingParty;
import com.jitrace.app.organisation.factor.PasskeyVerifier;
import com.jitrace.app.organisation.factor.SecondFactor;
import com.jitrace.app.organisation.factor.SecondFactorService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.QrPicture;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The person's second factors, and what a browser needs for a passkey. */
@Named
@RequestScoped
public class SecondFactorsPage {

    private String label = "";
    private String code = "";
    private String secret = "";
    private List<String> recoveryCodes = List.of();
    private @Nullable List<SecondFactor> own;
    private @Nullable QrPicture picture;

    private final SecondFactorService secondFactorService;
    private final PasskeyVerifier passkeyVerifier;
    private final AccountService accountService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;

    @Inject
    SecondFactorsPage(
            SecondFactorService secondFactorService,
            PasskeyVerifier passkeyVerifier,
            AccountService accountService,
            CurrentUser user,
            ConsolePageContext consolePageContext) {
        this.secondFactorService = secondFactorService;
        this.passkeyVerifier = passkeyVerifier;
        this.accountService = accountService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    private List<SecondFactor> own() {
        if (own == null) {
            own = secondFactorService.own();
        }
        return own;
    }

    public List<SecondFactor> devices() {
        return SecondFactorService.devices(own());
    }

    public int codesLeft() {
        return own().size() - devices().size();
    }

    /** Shown only in the answer that made them. */
    public List<String> recoveryCodes() {
        return recoveryCodes;
    }

    public boolean isSignInTooOld() {
        return secondFactorService.isSignInTooOld();
    }

    /** Said before a device makes a passkey that would then be refused. */
    public boolean isDue() {
        return RequestOrigin.current().factorDue() && !own().isEmpty() && recoveryCodes.isEmpty();
    }

    public PasskeyRelyingParty site() {
        return passkeyVerifier.site();
    }

    public String challenge() {
        return passkeyVerifier.challenge();
    }

    public String passkeyIds() {
        return own().stream()
                .filter(one -> one.kind() == SecondFactor.Kind.PASSKEY)
                .map(passkeyVerifier::deviceId)
                .collect(Collectors.joining(" "));
    }

    public String account() {
        return user.required().accountId();
    }

    public String login() {
        return accountService.login(account());
    }

    public String secret() {
        if (secret.isEmpty()) {
            secret = secondFactorService.appSecret(consolePageContext.parameter("secret"));
        }
        return secret;
    }

    public QrPicture picture() throws WriterException {
        if (picture == null) {
            picture = QrPicture.of("otpauth://totp/JiTrace:" + URLEncoder.encode(login(), StandardCharsets.UTF_8)
                    + "?issuer=JiTrace&secret=" + secret());
        }
        return picture;
    }

    public @Nullable String addPasskey() {
        return told(secondFactorService.addPasskey(label, consolePageContext.parameter("answer")));
    }

    public @Nullable String addApp() {
        return told(secondFactorService.addApp(label, secret(), code));
    }

    public @Nullable String remove(String id) {
        return told(secondFactorService.remove(id));
    }

    public @Nullable String renew() {
        return told(secondFactorService.renewRecoveryCodes());
    }

    private @Nullable String told(SecondFactorService.Change change) {
        if (change instanceof SecondFactorService.NotChanged not) {
            return consolePageContext.refuse(consolePageContext.say(not.code()));
        }
        own = null;
        label = "";
        secret = secondFactorService.appSecret("");
        recoveryCodes = ((SecondFactorService.Changed) change).recoveryCodes();
        return recoveryCodes.isEmpty() ? consolePageContext.go("factors", "factors.saved") : null;
    }

    public String getLabel() {
        return label;
    }

    public void setLabel(@Nullable String label) {
        this.label = label == null ? "" : label;
    }

    public String getCode() {
        return "";
    }

    public void setCode(@Nullable String code) {
        this.code = code == null ? "" : code;
    }
}
