package com.jitrace.app.web.rest.cases;

import com.jitrace.app.channel.casework.CaseTimelineEntry;
import com.jitrace.app.channel.question.CaseQuestionAnswerService;
import com.jitrace.app.channel.question.PartnerCaseQuestion;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.PageParameters;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The questions that brands sent to the signed-in partner. */
@Path("questions")
@Produces("application/json")
@RequestScoped
@Allowed({Role.DISTRIBUTOR, Role.SUPPLIER})
public class BrandQuestionsResource {
    @Schema(description = "A brand's question about goods")
    public record ReceivedQuestion(
            String id,
            @Schema(description = "The brand's name") String brand,
            String words,
            @Schema(description = "Milliseconds since 1970") long askedAt,

            @Schema(description = "The product's name, or empty")
            String product,

            @Schema(description = "The lot's label, or empty")
            String lot,

            @Schema(description = "How many items it is about")
            int items,

            @Schema(description = "Up to 200 ranges of these items")
            List<CaseItemRange> ranges,

            @Schema(description = "Empty while the question is open")
            String answer) {
        static ReceivedQuestion of(PartnerCaseQuestion question) {
            PartnerCaseQuestion.AskedGoods goods = question.goods();
            return new ReceivedQuestion(
                    question.id(),
                    question.brand(),
                    question.words(),
                    question.askedAt(),
                    goods.product(),
                    goods.lot(),
                    goods.items(),
                    goods.lines().stream().map(CaseItemRange::of).toList(),
                    question.answer());
        }
    }

    public record QuestionReplyRequest(
            @Schema(description = "1 to " + CaseTimelineEntry.WORDS_CHARACTERS_MAX + " characters")
            String words) {}

    @Inject
    private CaseQuestionAnswerService caseQuestionAnswerService;

    @GET
    @Operation(
            operationId = "listBrandQuestions",
            summary = "List the questions of brands",
            description = "The open ones first; 20 in an answer.")
    @APIResponseSchema(value = ReceivedQuestion[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(CaseQuestionAnswerService.ROWS_MAX, caseQuestionAnswerService::all, ReceivedQuestion::of);
    }

    @POST
    @Path("{id}/answers")
    @Consumes("application/json")
    @Operation(operationId = "answerBrandQuestion", summary = "Answer a brand's question", description = "Once.")
    @APIResponse(responseCode = "204", description = "Stored")
    public Response answer(@PathParam("id") String id, QuestionReplyRequest request) {
        return CaseRequestParsing.answer(caseQuestionAnswerService.answer(id, request.words()));
    }
}
