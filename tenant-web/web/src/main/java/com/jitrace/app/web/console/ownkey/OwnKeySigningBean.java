package com.jitrace.app.web.console.ownkey;

import com.jitrace.app.governance.ownkey.OwnKeySignatureService;
import com.jitrace.app.governance.ownkey.OwnKeySignatureService.SigningRequest;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists what waits for the brand's own key, and passes on the signatures that the browser made. */
@Named
@RequestScoped
public class OwnKeySigningBean {
    /** Submission, notAfter and signature. */
    private static final Pattern SIGNED = Pattern.compile("([0-9]{1,18}):([0-9]{1,18}):(\\S+)");

    private @Nullable List<SigningRequest> waiting;
    private @Nullable Long count;

    private final OwnKeySignatureService ownKeySignatureService;
    private final SaveResultMessages saveResultMessages;
    private final ConsolePageContext consolePageContext;
    private final CurrentUser user;

    @Inject
    OwnKeySigningBean(
            OwnKeySignatureService ownKeySignatureService,
            SaveResultMessages saveResultMessages,
            ConsolePageContext consolePageContext,
            CurrentUser user) {
        this.user = user;
        this.ownKeySignatureService = ownKeySignatureService;
        this.saveResultMessages = saveResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public List<SigningRequest> waiting() {
        if (waiting == null) {
            waiting = ownKeySignatureService.waiting();
        }
        return waiting;
    }

    /** For other pages too; 0 for a person who cannot sign. */
    public long count() {
        if (count == null) {
            count = user.required().has(Role.BRAND_ADMIN) ? ownKeySignatureService.count() : 0;
        }
        return count;
    }

    public long notShown() {
        return count() - waiting().size();
    }

    public String names(SigningRequest request) {
        return json(request.names());
    }

    static String json(Map<String, String> texts) {
        JsonObjectBuilder object = JsonFactory.object();
        texts.forEach(object::add);
        return object.build().toString();
    }

    public @Nullable String sign() {
        List<MatchResult> signatures = SIGNED.matcher(consolePageContext.parameter("signatures"))
                .results()
                .limit(OwnKeySignatureService.LISTED_REQUESTS_MAX)
                .toList();
        if (signatures.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("ownkey.signature-bad"));
        }
        List<FieldFault> faults = new ArrayList<>();
        for (MatchResult one : signatures) {
            faults.addAll(ownKeySignatureService.sign(
                    Long.parseLong(one.group(1)), Long.parseLong(one.group(2)), one.group(3)));
        }
        return tell("ownkey.signed", faults);
    }

    public @Nullable String decline(String submission) {
        return submission.matches("[0-9]{1,18}")
                ? tell("ownkey.declined", ownKeySignatureService.decline(Long.parseLong(submission)))
                : consolePageContext.refuse(consolePageContext.say("ownkey.not-waiting"));
    }

    private @Nullable String tell(String done, List<FieldFault> faults) {
        waiting = null;
        count = null;
        return saveResultMessages.tell("ownkey", done, faults);
    }
}
