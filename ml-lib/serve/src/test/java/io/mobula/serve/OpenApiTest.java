package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.mobula.api.Emitter;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The OpenAPI document of a deployment whose routes are written in Java. */
class OpenApiTest extends SharedServeFixture {
    private static final String TOKEN = "0123456789abcdef";

    enum Color {
        RED,
        BLUE
    }

    record Item(int id, @JsonProperty("full_name") String name, Optional<Color> color, List<Item> parts) {}

    record Search(int top, List<String> tag, LocalDate since) {}

    record Serial(long number) {}

    @SuppressWarnings("ArrayRecordComponent") // only its type matters
    record Page<T>(List<T> items, Map<String, Double> scores, byte[] cursor) {}

    static final class Shop {
        Item put(Item item) {
            return item;
        }

        Page<Item> search(Search query) {
            return new Page<>(List.of(), Map.of(), new byte[0]);
        }

        List<Color> colors(List<Item> items) {
            return items.stream().map(_ -> Color.RED).toList();
        }

        void watch(Serial number, Emitter<Item> out) {}
    }

    private JsonNode document;

    @BeforeAll
    void deploy() throws Exception {
        var _ = serve.deployment("shop", Shop.class)
                .token(TOKEN)
                .route("PUT /items/{id}", Item.class, Shop::put)
                .route("DELETE /items/{number}", Serial.class, (_, _) -> WebResponse.of(204))
                .get("/items", Search.class, Shop::search)
                .postBatched("/colors", Item.class, Shop::colors)
                .getStream("/watch/{number}", Serial.class, Shop::watch)
                .post("/größe", Media.class, (_, photo) -> photo)
                .post("/form", Form.class, (_, form) -> form.text("a"))
                .route("/app/{rest...}", WebRequest.class, (_, request) -> request.method())
                .route("PROPFIND /dav", WebRequest.class, (_, _) -> WebResponse.of(207))
                .inference((_, _) -> {
                    throw new UnsupportedOperationException();
                })
                .deploy(Shop::new);
        String answer = ask("GET /-/openapi/shop.json", "", "Authorization", "Bearer " + TOKEN);
        assertHas("200 {", answer);
        document = JsonMapper.shared().readTree(answer.substring(4));
    }

    private void assertAt(String expected, String pointer) {
        assertEquals(expected, document.at(pointer).toString().replace('"', '\''));
    }

    @Test
    void eachOperationHasAnIdOfItsOwn() throws Exception {
        assertAt("'delete_items_id'", "/paths/~1items~1{id}/delete/operationId");
        assertAt("'infer'", "/paths/~1v2~1models~1shop~1infer/post/operationId");
        var _ = serve.deployment("alike", Object.class)
                .post("/a/b", String.class, (_, text) -> text)
                .post("/a-b", String.class, (_, text) -> text)
                .deploy(Object::new);
        String alike = ask("GET /-/openapi/alike.json", "");
        assertHas("\"post_a_b\"", alike);
        assertHas("\"post_a_b_2\"", alike);
    }

    @Test
    void itNeedsTheTokenAndSaysSo() throws Exception {
        assertHas("401 ", ask("GET /-/openapi/shop.json", ""));
        assertHas("404 ", ask("GET /-/openapi/other.json", ""));
        assertHas("404 ", ask("GET /-/openapi/.json", ""));
        assertHas("405 ", ask("PUT /-/openapi/shop.json", "", "Authorization", "Bearer " + TOKEN));
        assertAt("[{'token':[]}]", "/security");
    }

    @Test
    void itListsEachPathOnceWithItsMethods() {
        assertEquals(
                Set.of(
                        "/items",
                        "/items/{id}",
                        "/colors",
                        "/watch/{number}",
                        "/gr%C3%B6%C3%9Fe",
                        "/form",
                        "/app/{rest}",
                        "/dav",
                        "/v2/models/shop/infer"),
                Set.copyOf(document.path("paths").propertyNames()));
        assertEquals(6, document.at("/paths/~1app~1{rest}").size());
        assertEquals(Set.of("x-propfind"), document.at("/paths/~1dav").propertyNames());
        assertAt(
                "[{'name':'id','in':'path','schema':{'type':'integer','format':'int64'},'required':true}]",
                "/paths/~1items~1{id}/delete/parameters");
    }

    @Test
    void theFieldsOfAnInputComeFromThePathTheQueryOrTheBody() {
        JsonNode body = document.at("/paths/~1items~1{id}/put/requestBody/content/application~1json/schema");
        assertEquals(
                Set.of("color", "full_name", "parts"), body.path("properties").propertyNames());
        assertAt(
                "[{'name':'since','in':'query','schema':{'type':'string','format':'date'},'required':false},"
                        + "{'name':'tag','in':'query','schema':{'type':'array','items':{'type':'string'}},'required':false},"
                        + "{'name':'top','in':'query','schema':{'type':'integer','format':'int32'},'required':true}]",
                "/paths/~1items/get/parameters");
        assertAt("['id']", "/components/schemas/Item/required");
        assertAt(
                "{'type':['array','null'],'items':{'$ref':'#/components/schemas/Item'}}",
                "/components/schemas/Item/properties/parts");
    }

    @Test
    void theResultIsThatOfOneRequestOrOneElement() {
        String result = "/responses/200/content/application~1json/schema";
        assertAt("{'$ref':'#/components/schemas/Page_Item'}", "/paths/~1items/get" + result);
        assertAt("{'type':'string','enum':['RED','BLUE']}", "/paths/~1colors/post" + result);
        assertAt(
                "{'$ref':'#/components/schemas/Item'}",
                "/paths/~1watch~1{number}/get/responses/200/content/text~1event-stream/schema");
        assertEquals(
                Set.of("200", "default"),
                document.at("/paths/~1items~1{id}/delete/responses").propertyNames());
    }
}
